/** An accepted job is done, or leaves a trace. */
import { expect, test } from 'vitest';
import { flat, reasonIn, tester } from '../tested.ts';
import { HERE, reported } from './files.ts';

const { tested } = tester();
const OUTAGE = { only: 'down', jobs: 1 };
const API = { run: 'node jobs.mjs', port: 'env:PORT' };
const BOOKS = { payout: { call: 'GET /payouts/{order}', state: '/state', stands: ['done'], gone: ['failed'] } };

function server(env: object, services: object = {}) {
  const file = reported('one-process');
  return { ...file, cwd: HERE, env: { DATA: '{dir}', ...env }, services: { ...file.services, api: API, ...services } };
}

test.each(['1', '5'])(
  'a job that vanishes after %s tries fails, and passes if a book shows it as failed',
  async (TRIES) => {
    const vanished = await tested({ ...server({ TRIES }), books: BOOKS }, OUTAGE);
    expect(reasonIn(vanished.result, 'SAGA-SUCCESS.payout'), vanished.text).toBe('job/vanished');
    const marked = await tested({ ...server({ TRIES, MARKS: '1' }), books: BOOKS }, OUTAGE);
    expect([marked.exitCode, marked.result.oddities], marked.text).toEqual([0, []]);
  },
);

test('a job that is deleted from the data folder also fails beside a store that it has never touched', async () => {
  const api = { ...API, run: `redis-cli -u $QUEUE_URL set started 1 && ${API.run}` };
  const file = server({ TRIES: '5' }, { api, queue: { kind: 'redis', env: 'QUEUE_URL' } });
  const { result, text } = await tested(file, OUTAGE);
  expect(reasonIn(result, 'SAGA-SUCCESS.payout'), text).toBe('job/vanished');
});

test('the cause of a stuck saga is the call that always fails', async () => {
  const file = server({ TRIES: '3', BANK_URL: '{bank.url}/closed' }, { bank: API });
  const { exitCode, text } = await tested({ ...file, effects: {}, books: BOOKS, limits: { runMs: 10_000 } }, OUTAGE);
  const cause =
    /Cause api sent POST \/closed\/payouts to bank, which answered 503( in every try)?, without a fault at that call/;
  expect([exitCode, flat(text)]).toEqual([1, expect.stringMatching(cause)]);
});
