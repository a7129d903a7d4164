/** The generated histories, and the books beyond the payer's three sums, on a bank in memory. */
import { expect, test } from 'vitest';
import { runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { bankWith } from '../bank-in-memory.ts';
import { blamedIn, factsIn, warningsIn } from '../run.ts';

const SLICES = ['hooks-repeats', 'hooks-many-orders', 'hooks-time'];

function tested(traits: string[], options: object = {}) {
  const { createHooks, ledger } = bankWith(...traits);
  return runConformance('hooks', createHooks, { ledger, cases: SLICES, failFast: true, ...options });
}

const missedPairsIn = ({ unseen }: { unseen: readonly string[] }) =>
  unseen.filter((line) => line.includes('of values in'));

test('a right bank passes, and meets every pair of values', async () => {
  const { exitCode, result, text } = await tested([]);
  expect([exitCode, missedPairsIn(result)], text).toEqual([0, []]);
  expect(result.unseen.join()).not.toContain('ledger.received');
});

test.each(['several currencies', 'one currency for each account'])('a bank with %s passes', async (trait) => {
  const { exitCode, text } = await tested([trait]);
  expect(exitCode, text).toBe(0);
});

test('a ledger that reads the same funds in any currency gets no second balance', async () => {
  const { createHooks, ledger } = bankWith();
  const currencies = new Set<string>();
  const open: typeof ledger.open = (fields) => currencies.add(fields.currency) && ledger.open(fields);
  await runConformance('hooks', createHooks, { ledger: { ...ledger, open }, cases: ['hooks-repeats'] });
  expect([...currencies]).toEqual(['EUR']);
});

test.each(['a daily limit', 'a least amount'])(
  'a bank with %s passes, and the pairs that it declines are not tested',
  KNOWN,
  async (trait) => {
    const { exitCode, result, text } = await tested([trait], { cases: ['hooks-repeats'] });
    expect([exitCode, missedPairsIn(result)], text).toEqual([
      0,
      [expect.stringMatching(/^\d+ pairs of values in hooks-repeats/)],
    ]);
  },
);

test.each([
  ['post counts its hold twice', 'repeats', 'post hooks/refused-without-reason', { after: 'plain call' }, 2],
  ['refuses a round amount once', 'repeats', 'reserve hooks/refused-without-reason', {}, undefined],
  ['a late post pays a refunded order', 'repeats', 'post hooks/wrong-balance', { after: 'repeat' }, 3],
  ['a release turns bonus into cash', 'repeats', 'release hooks/wrong-balance', { books: 'parts' }, 2],
  ['a release credits every currency', 'repeats', 'release hooks/wrong-balance', { books: 'currency' }, 2],
  ['the sweep credits every currency', 'time', 'release hooks/wrong-balance', { books: 'currency' }, 11],
  ['the funds of all currencies count', 'repeats', 'reserve hooks/wrong-balance', { moved: 'more than the funds' }, 1],
  ['the payee gains a cent of large payments', 'repeats', 'post hooks/wrong-balance', { books: 'received' }, 2],
  ['a refund is not taken from the payee', 'repeats', 'reverse hooks/wrong-balance', { books: 'received' }, 3],
  ['the sweep credits one page', 'time', 'release hooks/wrong-balance', { after: 'many orders', control: 'passed' }, 4],
])('"%s" fails, and its history is shrunk', KNOWN, async (trait, slice, blamed, facts, steps) => {
  const { result, schedules, text } = await tested([trait], { cases: [`hooks-${slice}`] });
  expect([blamedIn(result), factsIn(result)], text).toMatchObject([[blamed], facts]);
  expect(Object(schedules[0]?.schedule.scenario).history?.steps.length, text).toBe(steps);
});

test('a stale read that needs several pooled connections fails in one process', KNOWN, async () => {
  const { result, text } = await tested(['a pooled connection keeps its snapshot'], { cases: ['hooks-repeats'] });
  expect([blamedIn(result), warningsIn(result)], text).toEqual([['lookUp hooks/look-up-lags'], []]);
});

test('a saved history fails again, and passes once the bug is repaired', async () => {
  const { schedules, text } = await tested(['the sweep credits one page'], { cases: ['hooks-time'] });
  const schedule = JSON.parse(JSON.stringify(schedules[0]?.schedule));
  expect(text).toContain('history');
  const again = await tested(['the sweep credits one page'], { cases: undefined, schedule });
  expect(blamedIn(again.result), again.text).toEqual(['release hooks/wrong-balance']);
  const repaired = await tested([], { cases: undefined, schedule });
  expect(repaired.exitCode, repaired.text).toBe(0);
});

test('a bank that deletes old records gets only the warning, with the age', KNOWN, async () => {
  const { exitCode, result, text } = await tested(['deletes old records'], { cases: ['hooks-time'] });
  expect([exitCode, blamedIn(result), warningsIn(result)], text).toEqual([2, [], ['forgets-keys']]);
  expect(result.oddities).toEqual([expect.stringMatching(/not known 3\d days/)]);
});

test('a bank may rely on the calls of the kit, and refuse a late refund', KNOWN, async () => {
  const traits = ['release asserts that no post has come', 'refunds only for a day'];
  const { exitCode, text } = await tested(traits, { cases: ['hooks-time'] });
  expect(exitCode, text).toBe(0);
});

test('an error that only the state of an account explains is no limit', KNOWN, async () => {
  const { result, text } = await tested(['reserve throws beside an expired hold'], { cases: ['hooks-time'] });
  expect(blamedIn(result), text).toEqual(['reserve hooks/throws']);
});

test('money that an old payment gives back is no forgotten key', KNOWN, async () => {
  const options = { cases: ['hooks-time'], acceptWarnings: ['forgets-keys'] };
  const { exitCode, result, text } = await tested(['a clean-up gives old payments back'], options);
  expect([exitCode, blamedIn(result)], text).toEqual([1, [expect.stringContaining('hooks/wrong-balance')]]);
});

test(
  'once a settlement is known, every case gives it its day, and a report has the sum after that day',
  KNOWN,
  async () => {
    const { result, text } = await tested(['the settlement skips large payments'], {
      cases: ['hooks-plain', 'hooks-repeats'],
      jobs: 1,
    });
    expect(
      result.cases.map(({ verdict }) => verdict.verdict),
      text,
    ).toEqual(['passed', 'failed']);
    expect(result.cases[1]?.failed[0]?.saw).toMatch(/^Once the jobs had run, `ledger.received` has grown by [1-9]/);
  },
);

test('a settlement that books only a page each night gets further nights', KNOWN, async () => {
  const { exitCode, text } = await tested(['settles a hundred payments each night'], { cases: ['hooks-many-orders'] });
  expect(exitCode, text).toBe(0);
});

test('a nightly settlement gets its day, and fails if it books too little', KNOWN, async () => {
  const cases = ['hooks-plain', 'hooks-overtaking', 'hooks-time'];
  const right = await tested(['settles each night'], { cases });
  expect(right.exitCode, right.text).toBe(0);
  const wrong = await tested(['the settlement skips a cent'], { cases });
  expect([blamedIn(wrong.result), factsIn(wrong.result)], wrong.text).toMatchObject([
    ['post hooks/wrong-balance'],
    { books: 'received' },
  ]);
});

test('a ledger without `received` has that as its first line under Not tested', async () => {
  const { createHooks, ledger } = bankWith('a refund is not taken from the payee');
  const { received: _, ...ofPayer } = ledger;
  const { exitCode, result, text } = await runConformance('hooks', createHooks, {
    ledger: ofPayer,
    cases: ['hooks-repeats'],
  });
  expect([exitCode, result.unseen[0]], text).toEqual([0, expect.stringContaining('`ledger.received`')]);
});

test.each([
  [{ received: () => undefined }, '`ledger.received` failed'],
  [{ balance: () => ({ free: 1_000_000, parts: 7 }) }, 'its parts are no object'],
])('a mistake in the ledger blames no hook (%#)', async (mistake, why) => {
  const { createHooks, ledger } = bankWith();
  const { exitCode, text } = await runConformance('hooks', createHooks, {
    ledger: { ...ledger, ...Object(mistake) },
    cases: ['hooks-plain'],
  });
  expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([3, expect.stringContaining(why)]);
});

test('another seed gives another history', async () => {
  const amountsWith = async (seed: string) => {
    const { createHooks, ledger } = bankWith();
    const amounts: number[] = [];
    const act = (order: { amount: number }) => ({ ...order, index: amounts.push(order.amount) });
    await runConformance('hooks', createHooks, { ledger: { ...ledger, act }, cases: ['hooks-repeats'], seed });
    return amounts;
  };
  const first = await amountsWith('one');
  expect(await amountsWith('one')).toEqual(first);
  expect(await amountsWith('two')).not.toEqual(first);
});
