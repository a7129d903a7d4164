// A workflow can be canceled only while it runs. The bug: a canceled workflow skips its compensation.
import { call, FIXED, Refusal, serve } from './lib.mjs';

const states = new Map();
const runs = new Map();

async function book(order) {
  await call('GET', `${process.env.HOTEL}/prices`);
  states.set(order, 'running');
  const room = await call('POST', `${process.env.HOTEL}/rooms?order=${order}`);
  if (states.get(order) === 'running') return void states.set(order, 'completed');
  if (FIXED) await call('POST', `${process.env.HOTEL}/rooms/${room.id}/undo`);
  throw new Refusal();
}

serve({
  'POST /book'(order) {
    if (!runs.has(order)) runs.set(order, book(order));
    return runs.get(order);
  },
  'POST /cancel'(order) {
    if (states.get(order) !== 'running') throw new Refusal();
    states.set(order, 'canceled');
  },
});
