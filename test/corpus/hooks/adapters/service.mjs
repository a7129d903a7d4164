// The payment service of the stacks `http` and `table`. It has no variant.
import { randomUUID } from 'node:crypto';
import express from 'express';

const funds = new Map();
const holds = new Map();
const byIdempotencyKey = new Map();
const closed = new Set();

const holdOf = (reference) => [...holds.values()].find((hold) => hold.reference === reference) ?? null;
function balanceOf(account) {
  const own = [...holds.values()].filter((hold) => hold.account === account);
  const sum = (state) => own.reduce((total, hold) => total + (hold.state === state ? hold.amount : 0), 0);
  return { free: (funds.get(account) ?? 0) - sum('held') - sum('captured'), held: sum('held'), paid: sum('captured') };
}

const app = express().use(express.json());
app.use((_req, _res, next) => {
  for (const hold of holds.values()) if (hold.state === 'held' && hold.until < Date.now()) hold.state = 'expired';
  next();
});
app.put('/accounts/:name', (req, res) => {
  funds.set(req.params.name, req.body.funds);
  res.json({});
});
app.get('/accounts/:name', (req, res) => res.json(balanceOf(req.params.name)));
app.get('/references/:key', (req, res) => res.json({ hold: holdOf(req.params.key) }));
app.post('/references/:key/close', (req, res) => {
  closed.add(req.params.key);
  res.json({ hold: holdOf(req.params.key) });
});
app.post('/holds', (req, res) => {
  const { reference, account, amount, minutes } = req.body;
  const known = byIdempotencyKey.get(req.get('Idempotency-Key'));
  if (known) return res.json({ hold: known });
  const covered = Number.isSafeInteger(amount) && amount > 0 && amount <= balanceOf(account).free;
  if (closed.has(reference) || !covered) return res.status(402).json({ error: 'declined' });
  const hold = { id: randomUUID(), reference, account, amount, state: 'held', until: Date.now() + minutes * 60_000 };
  holds.set(hold.id, hold);
  byIdempotencyKey.set(req.get('Idempotency-Key'), hold);
  res.status(201).json({ hold });
});
app.post('/holds/:id/capture', (req, res) => {
  const hold = holds.get(req.params.id);
  if (hold.state !== 'held') return res.status(409).json({ error: `already_${hold.state}` });
  hold.state = 'captured';
  res.json({ hold });
});
app.post('/holds/:id/void', (req, res) => {
  const hold = holds.get(req.params.id);
  if (hold.state === 'held') hold.state = 'voided';
  res.json({ hold });
});
app.listen(Number(process.env.PORT), '127.0.0.1');
