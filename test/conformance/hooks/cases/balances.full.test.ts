/** Balances that hooks keep themselves: by what `reserve` accepts, and by the reconciliation of a file. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { HOOKS_FILE } from '../../../../conformance/hooks/file/file.ts';
import { runConformance } from '../../../../runs/library/conformance.ts';
import { OwnBooks } from '../designs.ts';
import { type Design, wallet } from '../mutants.ts';
import { blamedIn, inFolder, testDesign } from '../run.ts';

const cases = ['hooks-balance'];

test('a right wallet passes', async () => {
  const { text } = await testDesign(
    wallet(() => ({})),
    { cases },
  );
  expect(text).toContain('1 passed');
});

test.each<[string, Design, string]>([
  ['books elsewhere', (setting) => new OwnBooks({ ...setting, dataDir: 'shared' }), 'not in FINALITY_DATA_DIR'],
  ['no limit', wallet(() => ({ funds: () => Infinity })), 'accepts any amount'],
  ['a limit for each payment', wallet(() => ({ funds: () => 99_999 })), 'no plain balance'],
  ['a fee', wallet((h, r) => ({ post: (c) => r.post(c).finally(() => h.add(-3)) })), 'no plain balance'],
  [
    'a quota of holds',
    wallet((h, r) => ({ reserve: async (c) => (h.books.size > 60 ? 'refused' : r.reserve(c)) })),
    'no more orders|reserve answers refused',
  ],
])('hooks with %s show no balance, and are not blamed', async (_, design, why) => {
  const { result } = await testDesign(design, { cases });
  expect(result.cases).toMatchObject([{ verdict: { verdict: 'not applicable' } }]);
  expect(JSON.stringify(result.cases)).toMatch(new RegExp(why));
});

test('funds that no release gives back look like a limit on all holds of a day, so they are not judged', async () => {
  const { text } = await testDesign(
    wallet(() => ({ release: OwnBooks.prototype.release })),
    { cases },
  );
  expect(text.replace(/\s+/g, ' ')).toMatch(/NOT JUDGED hooks-balance.*release may not give the funds back/);
});

test('funds that grow at each start blame no hook, and are no pass', async () => {
  const refilled = wallet((hooks) => {
    hooks.add(1_000_000);
    return {};
  });
  const { exitCode, text } = await testDesign(refilled, { cases });
  expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([2, expect.stringContaining('which no order explains')]);
});

test('a reverse that does not refill the funds gets a warning', async () => {
  const right = wallet(() => ({}));
  const { text } = await testDesign((setting) => Object.assign(right(setting), { reverse: () => 'done' }), { cases });
  expect(text).toContain('one reverse does not add its amount');
});

const PROGRAM = `python3 -S '${fileURLToPath(new URL('../programs/wallet.py', import.meta.url))}'`;
const fileWith = (adds: Record<string, string>, fault = '') => ({
  format: 'composite-finality/effects',
  version: 2,
  run: `stdio:${PROGRAM} serve ${fault}`,
  always: { adds },
});
const tested = (file: object) =>
  inFolder((folder) => {
    writeFileSync(join(folder, 'a.json'), JSON.stringify(file));
    return runConformance('sink', `hooks:reversible:${join(folder, 'a.json')}`, { cases });
  });

test.concurrent.each<[string, string[], string]>([
  ['repeats-post', ['post hooks/wrong-balance'], 'after a repeated post, "adds" finds'],
  ['none', [], '1 passed'],
  ['splits-release', ['release hooks/wrong-balance'], 'after a release that was killed at work'],
  ['repeats-reverse', ['reverse hooks/wrong-balance'], 'after a repeated reverse'],
])('a reconciliation of a wallet with the fault %s', async (fault, blamed, told) => {
  const { result, text } = await tested(fileWith({ run: `${PROGRAM} reconcile` }, fault));
  expect([blamedIn(result), text.replace(/\s+/g, ' ')]).toEqual([blamed, expect.stringContaining(told)]);
});

test.concurrent.each([
  ['echo all is well', 2],
  ['false', 3],
])('the reconciliation `%s` blames no hook, and is no pass', async (run, code) => {
  const { exitCode, result, text } = await tested(fileWith({ run }));
  expect([exitCode, blamedIn(result)], text).toEqual([code, []]);
});

test.each<Record<string, string>>([{ call: 'GET /audit' }, { run: 'audit {order}' }, { run: 'audit', each: '/rows' }])(
  'the invariant %j is refused',
  (invariant) => {
    expect(HOOKS_FILE.read(fileWith(invariant))).toMatchObject({ problems: [{ pointer: '/always/adds' }] });
  },
);

test('a password in a reconciliation reaches no output', async () => {
  const { exitCode, result, text } = await tested(fileWith({ run: 'false --password hunter2hunter2' }));
  expect(exitCode).toBe(3);
  expect(text + JSON.stringify(result)).not.toContain('hunter2');
});
