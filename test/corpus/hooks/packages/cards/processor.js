// A small card processor on hono, with the routes that the square SDK calls. It has no bug, and keeps its payments in memory.
import { randomUUID } from 'node:crypto';
import { serve } from '@hono/node-server';
import { Hono } from 'hono';

const PAGE = 100;
const WEEK_IN_SECONDS = 7 * 86_400;
const customers = new Map();
const payments = new Map();
const requests = new Map();

const fail = (c, status, code) => c.json({ errors: [{ category: 'INVALID_REQUEST_ERROR', code }] }, status);

function current(payment) {
  if (payment?.status === 'APPROVED' && Date.parse(payment.delayed_until) <= Date.now()) payment.status = 'CANCELED';
  return payment;
}

function end(c, payment, status) {
  if (!payment) return fail(c, 404, 'NOT_FOUND');
  if (current(payment).status === 'APPROVED') payment.status = status;
  return payment.status === status ? c.json({ payment }) : fail(c, 400, 'BAD_REQUEST');
}

const app = new Hono();
app.use((c, next) => (c.req.header('authorization') === 'Bearer dummy' ? next() : fail(c, 401, 'UNAUTHORIZED')));
app.post('/v2/customers', (c) => {
  const id = randomUUID();
  customers.set(id, []);
  return c.json({ customer: { id } });
});
app.post('/v2/payments', async (c) => {
  const text = await c.req.text();
  const asked = JSON.parse(text);
  const known = requests.get(asked.idempotency_key);
  if (known) return known.text === text ? c.json({ payment: current(known.payment) }) : fail(c, 400, 'IDEMPOTENCY_KEY_REUSED');
  if (!customers.has(asked.customer_id)) return fail(c, 402, 'GENERIC_DECLINE');
  const seconds = Number(/^PT(\d+)S$/.exec(asked.delay_duration ?? '')?.[1] ?? WEEK_IN_SECONDS);
  const payment = {
    id: randomUUID(),
    status: 'APPROVED',
    amount_money: asked.amount_money,
    customer_id: asked.customer_id,
    reference_id: asked.reference_id,
    delayed_until: new Date(Date.now() + seconds * 1000).toISOString(),
  };
  payments.set(payment.id, payment);
  customers.get(asked.customer_id).push(payment);
  requests.set(asked.idempotency_key, { text, payment });
  return c.json({ payment });
});
app.get('/v2/payments', (c) => {
  const all = customers.get(c.req.query('customer_id')) ?? [];
  const to = Number(c.req.query('cursor') ?? all.length);
  const from = Math.max(0, to - PAGE);
  return c.json({ payments: all.slice(from, to).reverse().map(current), cursor: from > 0 ? String(from) : undefined });
});
app.post('/v2/payments/cancel', async (c) => {
  const known = requests.get((await c.req.json()).idempotency_key);
  return known ? end(c, known.payment, 'CANCELED') : c.json({});
});
app.get('/v2/payments/:id', (c) => (payments.has(c.req.param('id')) ? c.json({ payment: current(payments.get(c.req.param('id'))) }) : fail(c, 404, 'NOT_FOUND')));
app.post('/v2/payments/:id/cancel', (c) => end(c, payments.get(c.req.param('id')), 'CANCELED'));
app.post('/v2/payments/:id/complete', (c) => end(c, payments.get(c.req.param('id')), 'COMPLETED'));
serve({ fetch: app.fetch, hostname: '127.0.0.1', port: Number(process.env.PORT) });
