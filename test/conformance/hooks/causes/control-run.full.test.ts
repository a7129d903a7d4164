/** An interruption is blamed only if the same calls go well without it. */
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { type CreateHooks, type HookFields, runConformance } from '../../../../index.ts';
import { booksIn, ledger, wallet } from '../file-wallet.ts';
import { flat } from '../provider/adapter.ts';
import { blamedIn, factsIn, PROGRAMS, testFile } from '../run.ts';

type Reserve = (fields: HookFields) => unknown;
const withReserve =
  (change: (right: Reserve, fields: HookFields, open: { calls: number }) => unknown): CreateHooks =>
  async (setting) => {
    const hooks = Object(await wallet()(setting));
    const open = { calls: 0 };
    const reserve = async (fields: HookFields) => {
      open.calls++;
      await sleep(20);
      return Promise.resolve(change(hooks.reserve, fields, open)).finally(() => open.calls--);
    };
    return { ...hooks, reserve };
  };
const oneLess = (fields: HookFields) => ({ ...fields, act: { ...fields.act, amount: Number(fields.act.amount) - 1 } });
const atOnce = (hooks: CreateHooks, options: object = { ledger }) =>
  runConformance('hooks', hooks, { cases: ['hooks-side-by-side'], ...options });
const wrongInRaces = withReserve((right, fields, { calls }) => right(calls > 1 ? oneLess(fields) : fields));

test.concurrent('a cent that one amount loses is not blamed on the race in which that amount came up', async () => {
  const run = await atOnce(
    withReserve((right, fields) => right(fields.act.amount === 1903 ? oneLess(fields) : fields)),
  );
  expect(run.result.cases[0]?.reasons).toMatchObject([{ code: 'hooks/wrong-balance', facts: { after: 'plain call' } }]);
});

test.concurrent('a cent that one amount loses is not blamed on the wait before it', async () => {
  const rounding: CreateHooks = async (setting) => {
    const hooks = Object(await wallet()(setting));
    async function post(fields: HookFields) {
      const response = await hooks.post(fields);
      const books = booksIn(setting.dataDir);
      books.free[String(fields.act.account)] = 1_000_000 - Number(fields.act.amount) - 1;
      writeFileSync(`${setting.dataDir}/books`, JSON.stringify(books));
      return response;
    }
    return { ...hooks, post };
  };
  const { result, text } = await runConformance('hooks', rounding, { ledger, cases: ['hooks-hold-lasts'] });
  expect(factsIn(result), text).toMatchObject({ hook: 'post', after: 'plain call' });
});

test.concurrent('a cent that only a race loses is blamed on the race', async () => {
  expect((await atOnce(wrongInRaces)).result.cases[0]?.reasons).toMatchObject([
    { facts: { after: 'rival of another key' } },
  ]);
});

test.concurrent('without funds for a control, the case fails and shows no cause', async () => {
  let accounts = 0;
  const open: typeof ledger.open = (fields) => ledger.open({ ...fields, funds: ++accounts > 5 ? 0 : fields.funds });
  const { result, text } = await atOnce(wrongInRaces, { ledger: { ...ledger, open } });
  expect(blamedIn(result), text).toEqual(['reserve hooks/wrong-balance']);
  expect(text).not.toMatch(/Cause|Fix/);
});

test.concurrent('an invariant stays broken, so it shows no cause of a race', async () => {
  const always = ({ dataDir }: { dataDir: string }) =>
    Object.values(booksIn(dataDir).holds).filter(({ amount }) => amount === 1901).length < 2;
  const { exitCode, text } = await atOnce(wrongInRaces, { always });
  const advice = ['Fix     find the write among the steps that has broken your invariant'];
  expect([exitCode, text.match(/(Cause|Fix) .*/g)], text).toEqual([1, advice]);
});

test.concurrent('a control that fails in another way keeps the name by which a baseline knows the bug', async () => {
  const twoBugs = withReserve((right, fields, { calls }) =>
    calls > 1 ? 'refused' : right(fields.act.amount === 1902 ? oneLess(fields) : fields),
  );
  expect((await atOnce(twoBugs)).result.cases[0]?.reasons).toMatchObject([
    { code: 'hooks/wrong-balance', facts: { foundAs: 'reserve hooks/refused-without-reason' } },
  ]);
});

test.concurrent('a release that reserves anew under a forgotten key is seen to do so', async () => {
  const connector = { run: 'node connector.mjs asks', port: 'env:PORT' };
  const bank = { env: 'BANK_URL', key: 'header:Idempotency-Key', has: ['key-forgotten'] };
  const hold = {
    at: 'bank',
    prepare: 'POST /holds',
    commit: 'POST /holds/:id/capture',
    abort: 'POST /holds/:id/void',
    read: 'GET /holds/:id',
  };
  const file = { version: 3, services: { connector, bank }, effects: { hold }, without: ['kill-before', 'kill-after'] };
  const { result, text } = await testFile(file, { cases: ['hooks-reserve-meets-faults'] });
  expect(factsIn(result), text).toMatchObject({ moved: 'a new reservation' });
});

test.concurrent('an exception of several lines is shown on one', async () => {
  const throwing = withReserve(() => Promise.reject(new Error('\nInvalid call in\nhooks.ts:40\n\nNo such column')));
  expect(flat(await runConformance('hooks', throwing, { cases: ['hooks-plain'] }))).toContain(
    '"Invalid call in hooks.ts:40 No such column"',
  );
});

test('a reserve that throws at every repeat is not said to pass without the fault', async () => {
  const right = await import(`${PROGRAMS}/postgres-wallet.mjs`);
  const createHooks: CreateHooks = (setting) => {
    const hooks = right.createHooks(setting);
    async function reserve(fields: HookFields) {
      const held = await right.rowsAt(
        setting.databaseUrl,
        "SELECT 1 FROM holds WHERE key = $1 AND state = 'held'",
        fields.key,
      );
      if (held.length > 0) throw new Error('this order exists');
      return hooks.reserve(fields);
    }
    return { ...hooks, reserve };
  };
  const { result, text } = await runConformance('hooks', createHooks, {
    database: { kind: 'postgres', setup: ({ databaseUrl }) => right.rowsAt(databaseUrl, right.schema()) },
    ledger: right.ledger,
    cases: ['hooks-reserve-statements'],
  });
  expect(blamedIn(result), text).toEqual(['reserve hooks/throws']);
  expect(text).not.toContain('Cause');
});
