/**
 * A small bank that is nobody's simulation: accounts of what is reserved and posted, in a file of FINALITY_DATA_DIR. The sink of
 * `node host.mjs bank` works on it; `node bank.mjs` is the probe of it, which only reads; `node bank.mjs careless` lets everybody
 * take what is reserved.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const path = () => join(process.env.FINALITY_DATA_DIR, 'bank.json');
const read = () =>
  existsSync(path()) ? JSON.parse(readFileSync(path(), 'utf8')) : { reservations: {}, effects: [], keys: {} };

function write(books) {
  writeFileSync(`${path()}.new`, JSON.stringify(books));
  renameSync(`${path()}.new`, path());
}

const METHODS = {
  'world.reserve': (books, { reservationId, compositeId, childId }) => {
    books.reservations[reservationId] = { compositeId, childId };
    return { accepted: true };
  },
  'world.release': (books, { reservationId }) => {
    delete books.reservations[reservationId];
    return { accepted: true };
  },
  'world.post': (books, { compositeId, childId, act, idempotencyKey }) => {
    if (books.keys[idempotencyKey] === undefined) {
      books.keys[idempotencyKey] = `transfer-${books.effects.length + 1}`;
      books.effects.push({ compositeId, childId, act });
      for (const [id, each] of Object.entries(books.reservations))
        if (each.compositeId === compositeId && each.childId === childId) delete books.reservations[id];
    }
    return { accepted: true, providerReference: books.keys[idempotencyKey] };
  },
  'world.lookup': (books, { idempotencyKey }) =>
    books.keys[idempotencyKey] === undefined
      ? { found: false }
      : { found: true, providerReference: books.keys[idempotencyKey] },
};

export const bank = () => ({
  call: async (method, params) => {
    const books = read();
    const answer = METHODS[method](books, params);
    write(books);
    return answer;
  },
});

const isReserved = (books, { compositeId, childId }) =>
  Object.values(books.reservations).some((each) => each.compositeId === compositeId && each.childId === childId);

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const isCareless = process.argv[2] === 'careless';
  const answers = {
    'probe.describe': () => ({ name: 'bank', settleMs: 1, claims: true }),
    'probe.effects': () => ({ effects: read().effects }),
    'probe.reservations': () => ({ reservations: Object.values(read().reservations) }),
    'probe.claim': (params) => ({ claimed: isCareless || !isReserved(read(), params) }),
  };
  createInterface({ input: process.stdin }).on('line', (line) => {
    const { id, method, params } = JSON.parse(line);
    process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, result: answers[method](params) })}\n`);
  });
}
