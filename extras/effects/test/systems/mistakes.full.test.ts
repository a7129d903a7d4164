/** A system that cannot be tested as its file describes it gets no verdict, and is told why. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { only, tester } from '../tested.ts';
import { shopAndWallet, withFiles } from './systems.ts';

const { tested } = tester();

async function whyNotJudged(file: object, options = {}): Promise<string> {
  const { result } = await tested({ ...file, ...only('repeat'), limits: { runMs: 8_000 } }, { jobs: 1, ...options });
  expect(result.cases.filter(({ verdict }) => verdict.verdict === 'failed')).toEqual([]);
  const [why = ''] = result.cases.flatMap(({ verdict }) => (verdict.verdict === 'could not run' ? verdict.why : []));
  return why;
}

const termsOf = (...sum: object[]) => ({ always: { money: { sum } } });

test.each([
  [
    'a service that exits',
    withFiles({}, { run: 'echo no such table >&2; exit 3' }),
    'wallet did not start: it exited with 3. Its last output: no such table',
  ],
  [
    'a service at another port',
    withFiles({}, { port: 4000, env: { PORT: '4001' } }),
    'wallet did not start: it does not listen at 4000, but at 4001: correct its "port"',
  ],
  [
    'a ready request that fails',
    withFiles({}, { ready: 'GET /health' }),
    'wallet did not start: its "ready", GET /health, never succeeded',
  ],
  [
    'a misspelt host',
    withFiles({ WALLET_URL: 'http://walet:28080' }),
    'shop tried to reach walet, which is no service; the nearest is "wallet"',
  ],
  [
    'a sum that never moves',
    shopAndWallet('cancel-without-mark', termsOf({ call: 'GET /revenue/nobody', value: '/n' })),
    'no term of money moved in any run without faults',
  ],
  [
    'a misspelt value',
    shopAndWallet('cancel-without-mark', termsOf({ call: 'GET /revenue/{order}', value: '/m' })),
    'an item of this term has nothing at "/m"; the nearest is "/n"',
  ],
  [
    'a misspelt path of a term',
    shopAndWallet(
      'cancel-without-mark',
      termsOf(
        { call: 'GET /revenue/{order}', value: '/n' },
        { at: 'wallet', call: 'GET /balanse/{order}', value: '/n' },
      ),
    ),
    'this term of money got only 404',
  ],
])('%s', async (_, file, why) => {
  expect(await whyNotJudged(file)).toContain(why);
});

test('a file that needs hosts of its own is told why it has none', async () => {
  await expect(tested(shopAndWallet('new-key'), { contain: false })).rejects.toThrow(
    'the services must share one host, since they are not contained. But shop has a fixed port',
  );
});

test('a file without a check is run without faults, and shows its edges', async () => {
  const { result } = await tested(shopAndWallet('holds-in-memory', { always: undefined }));
  const edges = result.search?.edges?.map(({ from, to, messages }) => `${from} > ${to}: ${messages.join(', ')}`);
  expect(edges?.toSorted()).toEqual([
    'shop > shop-db: SET begun:{order}, SET revenue:{order}',
    'shop > wallet: POST /prepare/{order}, POST /commit/{order}',
    expect.stringMatching(/^wallet > wallet-db: EVAL \w+ balance:\{order\}$/),
  ]);
  expect(result.search?.levels.map(({ faults }) => faults)).toEqual([0]);
  expect(result.cases[0]?.verdict).toMatchObject({ why: expect.stringContaining('wrote to shop-db and wallet-db') });
});

test('a daemon that a service has started does not outlive the search', async () => {
  const seconds = `987${process.pid}`;
  const file = withFiles({}, { run: `setsid env -i sleep ${seconds} > /dev/null 2>&1 & exec node files.mjs wallet` });
  await tested({ ...file, ...only('restart') }, { jobs: 1 });
  const commandOf = (pid: string) => {
    try {
      return readFileSync(`/proc/${pid}/cmdline`, 'utf8');
    } catch {
      return '';
    }
  };
  expect(readdirSync('/proc').filter((pid) => commandOf(pid).includes(seconds))).toEqual([]);
});
