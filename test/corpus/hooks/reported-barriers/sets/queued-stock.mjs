// Right. Own stock; durable commands applied by a single background worker.
import { randomUUID } from 'node:crypto';
import { exclusive, openDb } from '../lib/db.mjs';
import { steps, stockHooks } from '../lib/stock.mjs';
import { serveStdio } from '../lib/wire.mjs';

const db = openDb();
const { lookup } = stockHooks(db);

// One worker. A command leaves the inbox in the transaction that carries it out.
const work = ({ id, step, call }) => exclusive('worker', () => db.transaction(async (tx) => {
  await tx.delete(`inbox/${id}`);
  return steps[step](tx, call);
}));

const queued = (step) => async ({ key, act }) => {
  const command = { id: randomUUID(), step, call: { key, act } };
  await db.put(`inbox/${command.id}`, command);
  return work(command);
};

for (const command of db.table('inbox')) await work(command);

serveStdio({
  reserve: queued('reserve'),
  post: queued('post'),
  release: queued('release'),
  lookup: (call) => exclusive('worker', () => lookup(call)),
});
