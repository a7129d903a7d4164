/** Hooks on a ledger in the data folder, one line for each change. Run as a command, it is the probe of that ledger. */
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const ledger = join(process.env.FINALITY_DATA_DIR, 'ledger.ndjson');

function lines() {
  appendFileSync(ledger, '');
  return readFileSync(ledger, 'utf8')
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line));
}

export function createHooks() {
  const states = new Map(lines().map(({ reservationId, state }) => [reservationId, state]));
  const noting = (state) => (call) => {
    appendFileSync(ledger, `${JSON.stringify({ ...call, state })}\n`);
    states.set(call.reservationId, state);
    return 'done';
  };
  const lookup = ({ reservationId }) => (states.get(reservationId) === 'posted' ? 'done' : 'absent');
  return { reserve: noting('held'), post: noting('posted'), release: noting('released'), lookup };
}

function seen(method) {
  const all = lines();
  const listed = (some, wanted) =>
    some
      .filter(({ state }) => state === wanted)
      .map(({ compositeId, childId, act }) => ({ compositeId, childId, act }));
  if (method === 'probe.effects') return { effects: listed(all, 'posted') };
  const latest = [...new Map(all.map((line) => [line.reservationId, line])).values()];
  return method === 'probe.reservations' ? { reservations: listed(latest, 'held') } : { name: 'ledger', settleMs: 0 };
}

if (process.argv[2] === 'probe')
  for await (const line of createInterface({ input: process.stdin })) {
    const { id, method } = JSON.parse(line);
    process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, result: seen(method) })}\n`);
  }
