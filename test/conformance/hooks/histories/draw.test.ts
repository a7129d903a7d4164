import { expect, test } from 'vitest';
import {
  type Abilities,
  DIMENSIONS,
  isPossible,
  type Situation,
} from '../../../../conformance/hooks/histories/dimensions.ts';
import { drawHistory } from '../../../../conformance/hooks/histories/draw.ts';
import { type History, historySchema, unitsOf } from '../../../../conformance/hooks/histories/history.ts';
import { drawSituations, drawWithSeed, SLICES } from '../../../../conformance/hooks/histories/situations.ts';

const ALL: Abilities = {
  canReserve: true,
  canRefund: true,
  hasAccounts: true,
  hasFunds: true,
  usualFunds: 1_000_000,
  hasSmallAccounts: true,
  topUp: 5_000,
  manyOrders: 110,
  longestHoldSeconds: 3_000_000,
  mostAge: 'weeks',
};

const pairsIn = (situation: Situation) =>
  Object.entries(situation).flatMap((one, index, all) => all.slice(index + 1).map((other) => `${one} ${other}`));

test('each of 100 seeds reaches every pair of values that some possible situation has', async () => {
  let all = [{} as Situation];
  for (const [name, values] of Object.entries(DIMENSIONS))
    all = all.flatMap((each) => values.map((value) => ({ ...each, [name]: value })));
  const possible = new Set(all.filter((each) => isPossible(each, ALL)).flatMap(pairsIn));
  const sizes = Object.values(DIMENSIONS).map(({ length }) => length);
  const allPairs = sizes.flatMap((size, index) => sizes.slice(index + 1).map((other) => size * other));
  // The rules leave out only a few pairs, such as a new order with an old key.
  expect([possible.size, allPairs.reduce((sum, count) => sum + count)]).toEqual([625, 658]);
  for (let seed = 1; seed <= 100; seed++) {
    const drawn = await Promise.all(SLICES.map((slice) => drawSituations(drawWithSeed(`${seed}`), slice, ALL)));
    expect([...possible.difference(new Set(drawn.flat().flatMap(pairsIn)))], `seed ${seed}`).toEqual([]);
  }
});

/** Takes the steps on books that expire each hold at once. Returns the orders that were refused although they were meant to be covered, or left open. */
function misfitsIn({ accounts, orders, steps }: History): string[] {
  const free = { ...accounts };
  const states = new Map<string, { state: string; amount: number; end: number }>();
  const misfits: string[] = [];
  let now = 0;
  const giveBack = (name: string, state: string) => {
    const [known, account = ''] = [states.get(name), orders[name]?.account];
    free[account] =
      Number(free[account]) + (known?.state === 'held' || state === 'refunded' ? Number(known?.amount) : 0);
    states.set(name, { amount: 0, end: 0, state });
  };
  for (const step of steps) {
    if (step.do === 'top up') free[step.account] = Number(free[step.account]) + ALL.topUp;
    if (step.do === 'wait' && step.ofHolds > 0) now += step.seconds;
    for (const [name, { state, end }] of states) if (state === 'held' && end < now) giveBack(name, 'expired');
    if (!('order' in step)) continue;
    const { account, amount, seconds, count = 1 } = orders[step.order] ?? expect.unreachable();
    const known = states.get(step.order);
    if (step.do === 'reserve') {
      const units = count * unitsOf(amount, Number(free[account]));
      const isCovered = units <= Number(free[account]);
      const isMeantToBeRefused = typeof amount === 'object' && amount.percentOfFree === 100 && amount.plus === 1;
      if (isCovered === isMeantToBeRefused) misfits.push(step.order);
      if (isCovered) free[account] = Number(free[account]) - units;
      states.set(step.order, { state: isCovered ? 'held' : 'refused', amount: units, end: now + seconds });
    }
    if (step.do === 'post' && known?.state === 'held') known.state = 'paid';
    if (step.do === 'release') giveBack(step.order, 'released');
    if (step.do === 'refund') giveBack(step.order, 'refunded');
  }
  return [...misfits, ...[...states].flatMap(([name, { state }]) => (state === 'held' ? `${name} is open` : []))];
}

test.each([
  ['all abilities', {}],
  ['an invariant', { hasSmallAccounts: false }],
  ['holds of up to a week, on a store that is given by its URL', { longestHoldSeconds: 604_800, mostAge: 'a day' }],
] as const)('with %s, the funds cover exactly the orders that are meant to be accepted', async (_, abilities) => {
  for (let seed = 1; seed <= 10; seed++)
    for (const slice of SLICES) {
      const { history } = await drawHistory(`${seed}`, slice, { ...ALL, ...abilities });
      expect(misfitsIn(historySchema.parse(history)), `seed ${seed}, ${slice}`).toEqual([]);
    }
});

test('orders from the stock of hooks without a ledger are few', async () => {
  const stock = { ...ALL, hasAccounts: false, hasFunds: false, canRefund: false, topUp: 0, manyOrders: 0 };
  for (const slice of SLICES)
    expect(Object.keys((await drawHistory('1', slice, stock)).history.orders).length).toBeLessThan(50);
});

test('an order that was declined takes its pairs with it', async () => {
  const { history, pairsMissingWithout } = await drawHistory('1', 'repeats', ALL);
  const ofOne = Object.keys(history.orders).filter((name) => history.orders[name]?.amount === 1);
  expect(pairsMissingWithout(new Set())).toEqual([]);
  expect(pairsMissingWithout(new Set(ofOne))).toContain('state=held: post & amount=one');
});

test('a seed fixes its history', async () => {
  const { history } = await drawHistory('1', 'many orders', ALL);
  const lines = [history.accounts, ...Object.entries(history.orders), ...history.steps].map((each) =>
    JSON.stringify(each),
  );
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('many-orders.txt');
});
