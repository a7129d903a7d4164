/** One known failure through each proxy of a store. The searches that find them are in the `.full` tests. */
import { expect, test } from 'vitest';
import { wallet } from './small-programs.ts';
import { failedIn, tester } from './tested.ts';

const { tested, written } = tester();
const { database: _, ...WITHOUT_DATABASE } = wallet('claim-then-credit');
const LOCKER = {
  ...WITHOUT_DATABASE,
  serve: { run: 'node locker.mjs', port: 'env:PORT' },
  redis: { env: 'REDIS_URL' },
  books: { credit: 'GET /{order}' },
};

test.each([
  ['PostgreSQL', wallet('two-transactions', 'postgres'), 'hook/sql(commit)#1'],
  ['MySQL', wallet('two-transactions', 'mysql'), 'hook/sql(commit)#1'],
  ['Redis', LOCKER, 'hook/redis(SET seen:evt_{order} NX)#1'],
])('on %s, a kill between the mark and the credit loses the credit', async (store, file, at) => {
  const breaks = ['EFFECT-ACK.credit'];
  const failure = { format: 'composite-finality/effects-failure', version: 1, target: store, breaks };
  const schedule = written({ ...failure, steps: [{ at, fault: 'kill-after' }] }, `${store}.json`);
  const { result, text } = await tested({ ...file, limits: { settleMs: 50 } }, { schedule });
  expect(failedIn(result), text).toEqual(breaks);
});
