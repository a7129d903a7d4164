/** The money and the clock of hooks that keep a file, with and without a `ledger`. */
import { join } from 'node:path';
import { runSchedule } from 'composite-finality/fast-check';
import { expect, test } from 'vitest';
import { type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';
import { fixOf, harmOf, pattern } from '../../../sentences.ts';
import { booksIn, ledger, postOnly, wallet } from '../file-wallet.ts';
import { expectCaught, WALLET_BUGS } from '../ledger-bugs.ts';
import { blamedIn, inFolder, PROGRAMS, testModule } from '../run.ts';

async function tested(hooks: CreateHooks, id: string, options: object = {}) {
  const { exitCode, result, text } = await runConformance('hooks', hooks, { cases: [`hooks-${id}`], ...options });
  return { exitCode, blamed: blamedIn(result), text: text.replace(/\s+/g, ' ') };
}
const saying = (exitCode: number, part: string | RegExp) => ({
  exitCode,
  text: expect.stringMatching(pattern`${part}`),
});
const moduleOf = (trait: string) => `import { wallet } from '${join(PROGRAMS, '../file-wallet.ts')}';
  export const createHooks = wallet('${trait}');`;

test.concurrent.each(Object.entries(WALLET_BUGS))('%s', (name, bug) =>
  expectCaught(bug, (cases) => runConformance('hooks', wallet(name), { ledger, cases })),
);

test.each([
  [['posts an expired hold'], ['post hooks/uses-expired-hold']],
  [['releases an expired hold again'], ['release hooks/uses-expired-hold']],
  [['posts an expired hold', 'limit'], ['post hooks/uses-expired-hold']],
])('with an invariant, the wallet %j is caught although every account has the usual funds', async (traits, blamed) => {
  const opened = new Set<number>();
  const open: Ledger['open'] = (fields) => {
    opened.add(fields.funds);
    return ledger.open(fields);
  };
  const run = await tested(wallet(...traits), 'time', { ledger: { ...ledger, open }, always: () => true });
  expect([run.blamed, [...opened]], run.text).toEqual([blamed, [1_000_000]]);
});

test('a right wallet with a fee, a limit, an expiry and acts of its own passes', async () => {
  const own: Ledger = {
    ...ledger,
    act: ({ account, amount }) => ({ sku: account, quantity: amount }),
    balance(fields) {
      const holds = Object.values(booksIn(fields.dataDir).holds);
      const payments = holds.filter(({ account, state }) => account === fields.account && state === 'posted');
      return { free: ledger.balance(fields).free + 30 * payments.length };
    },
  };
  const { text } = await runConformance('hooks', wallet('fee', 'limit', 'stock'), { ledger: own });
  expect(text).toContain('held: 19 passed');
});

test.concurrent.each([
  ['', 'plain', []],
  ['', 'last-funds', []],
  ['overdraws', 'last-funds', ['reserve hooks/wrong-balance']],
  ['gives nothing back', 'plain', ['release hooks/wrong-balance']],
])('a balance that lags gives the same verdict on the wallet "%s" in the case %s', async (trait, id, blamed) => {
  const replica = new Map<string, number>();
  const balance: Ledger['balance'] = (fields) => {
    const { free } = ledger.balance(fields);
    setTimeout(() => replica.set(fields.account, free), 200);
    return { free: replica.get(fields.account) ?? null };
  };
  expect(await tested(wallet(trait), id, { ledger: { ...ledger, balance } })).toMatchObject({
    exitCode: blamed.length,
    blamed,
  });
});

test.concurrent.each<[object, number, string]>([
  [{ open: () => {} }, 2, 'a new account has free 0. Expected free 1000000'],
  [{ balance: () => Promise.reject(new Error('no table')) }, 3, '`ledger.balance` failed: "no table"'],
  [{ open: () => 1, balance: () => undefined }, 3, "has returned 1, which was taken for the account's id"],
  [{ act: async () => ({}) }, 3, 'not in a promise'],
])('a mistake in the ledger blames no hook (%#)', async (mistake, exitCode, why) => {
  expect(await tested(wallet(), 'plain', { ledger: { ...ledger, ...mistake } })).toMatchObject(saying(exitCode, why));
});

test.concurrent.each([
  ['sweeper', 'time', 1, 'After a wait, post(key-1) returned "refused"'],
  ['purges released', 'time', 1, harmOf('hooks/forgets-key')],
  ['gives back twice', 'balance', 1, harmOf('hooks/wrong-balance', { hook: 'release' })],
  ['gives nothing back', 'balance', 2, 'A `ledger` can tell'],
  ['stock', 'plain', 2, '`act` in the option `ledger`'],
  ['', 'time', 0, 'timers outside createHooks'],
])('without a ledger, the wallet "%s" in the case %s exits with %i', async (trait, id, exitCode, part) => {
  expect(await tested(wallet(trait), id)).toMatchObject(saying(exitCode, part));
});

test.concurrent.each([
  ['', []],
  ['limit', []],
  ['overdraws', ['post hooks/wrong-balance']],
])('the posts of the post-only wallet "%s" compete for the last funds', async (trait, blamed) => {
  expect(await tested(postOnly(wallet(trait)), 'last-funds', { ledger })).toMatchObject({
    exitCode: blamed.length,
    blamed,
  });
});

test('no time is skipped for books that others may use', async () => {
  const { text, blamed } = await inFolder((dataDir) =>
    tested((setting) => wallet('sweeper')({ ...setting, dataDir }), 'time', { verbose: true }),
  );
  expect([blamed, text]).toEqual([[], expect.stringContaining('no time could be skipped, since the books are not in')]);
});

test('a repeating timer fires a bounded number of times', async () => {
  let [last, early] = [Number.POSITIVE_INFINITY, 0];
  const ticking: CreateHooks = async (setting) => {
    const hooks = await wallet()(setting);
    const timer = setInterval(() => {
      [last, early] = [Date.now(), early + 1];
    }, 1_000);
    return { ...hooks, close: () => [clearInterval(timer), hooks.close?.()] };
  };
  expect(await tested(ticking, 'time')).toMatchObject({ exitCode: 0 });
  expect(last - Date.now()).toBeGreaterThan(32 * 86_400_000);
  expect(early).toBeLessThan(3_500);
});

test('a timer that `close` leaves does not fire early', async () => {
  const firedWhile = new Set();
  const expiring: CreateHooks = async (setting) => {
    const hooks = await wallet()(setting);
    let state = 'open';
    setInterval(() => firedWhile.add(state), 3_000_000).unref();
    const close = () => {
      state = 'closed';
      return hooks.close?.();
    };
    return { ...hooks, close };
  };
  expect([(await tested(expiring, 'time')).exitCode, ...firedWhile]).toEqual([0, 'open']);
});

test("a driver's uncaught timeout in a skip is a kill, also without `database`, and the pass says so", async () => {
  const impatient: CreateHooks = (setting) => {
    setTimeout(() => Promise.reject(Object.assign(new Error('timeout'), { code: 'ETIMEDOUT' })), 3_000_000).unref();
    return wallet()(setting);
  };
  expect(await tested(impatient, 'time', { verbose: true })).toMatchObject(
    saying(0, 'an uncaught error ended the hooks'),
  );
});

test('a schedule can let time pass', async () => {
  const schedule = {
    scenario: { decisions: ['COMMIT', 'COMMIT'] },
    steps: [1, 2].map((key) => ({ at: `key-${key} wait before post#1`, fault: 'time-passes' })),
  } as const;
  await runSchedule('hooks', wallet(), schedule, { ledger, afterwards: ({ applied }) => applied.length === 1 });
  await expect(runSchedule('hooks', wallet('sweeper'), schedule, { ledger })).rejects.toThrow(
    harmOf('hooks/hold-ends-early'),
  );
  await expect(runSchedule('hooks', wallet(), schedule, { always: () => false })).rejects.toThrow('before any call');
});

test("a module has the harness's clock, and is stopped at its writes", async () => {
  expect(blamedIn((await testModule(moduleOf('sweeper'), { cases: ['hooks-time'] })).result)).toEqual([
    'post hooks/hold-not-posted',
  ]);
  const { text, result } = await testModule(moduleOf(''), { ledger, cases: ['hooks-last-funds', 'hooks-time'] });
  expect(text).toContain('held: 2 passed');
  expect(result.unseen.join()).not.toContain('exactly between two writes');
});

test('a release that throws shows the cause, and is not advised to answer done or refused', async () => {
  const release = () => Promise.reject(new Error('the void failed', { cause: new Error('it was declined') }));
  const { text } = await tested(async (setting) => ({ ...(await wallet()(setting)), release }), 'plain');
  expect(text).toMatch(
    pattern`the void failed, caused by: it was declined.* Fix ${fixOf('HOOK-RELEASE hooks/throws')}`,
  );
});
