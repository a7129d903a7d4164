/**
 * Shrinks a failing history. It first keeps only the account that has failed. It then leaves out whole kinds of steps, single orders and single steps, and
 * keeps each smaller history that still fails. Each try is a replay on the real hooks, so their number is limited.
 */
import { isDeepStrictEqual } from 'node:util';
import { accountOf, type History, isForAll, type Step, withSteps } from './history.ts';

const BUDGET = 36;
/** A replay with a wait counts as so many replays. */
const COST_OF_WAIT = 3;

const isWait = (step: Step): boolean => step.do === 'wait';
export const hasWait = ({ steps }: History): boolean => steps.some(isWait);

/** Leaves out these steps. The time of a wait that is left out goes to the next wait, and no history begins with a wait or a restart. */
function without(history: History, isLeftOut: (step: Step) => boolean): History {
  const kept: Step[] = [];
  let carried = 0;
  for (const step of history.steps) {
    if (kept.length === 0 && isForAll(step)) continue;
    if (step.do !== 'wait') kept.push(...(isLeftOut(step) ? [] : [step]));
    else if (isLeftOut(step)) carried += step.seconds;
    else {
      kept.push(carried === 0 ? step : { ...step, seconds: step.seconds + carried });
      carried = 0;
    }
  }
  return withSteps(history, kept);
}

const isOfManyOrders = (step: Step, { orders }: History): boolean =>
  'order' in step && orders[step.order]?.count !== undefined;

/** Replaces each order that stands for many by so many single ones. The first keeps the name, since it may be the one that has failed. */
function withFewOrders(history: History, few: number): History {
  const namesOf = (name: string): readonly string[] =>
    history.orders[name]?.count === undefined ? [name] : Array.from({ length: few }, (_, at) => name + '+'.repeat(at));
  const orders = Object.entries(history.orders).flatMap(([name, { count: _, ...single }]) =>
    namesOf(name).map((each) => [each, single] as const),
  );
  const steps = history.steps.flatMap((step): readonly Step[] => {
    const names = 'order' in step ? namesOf(step.order) : [];
    return names.length > 1 ? names.map((order) => ({ ...step, order })) : [step];
  });
  return { ...history, orders: Object.fromEntries(orders), steps };
}

/** Each function leaves out one thing that a failure may need, and that a report can name as its cause. */
export const WITHOUT_CAUSE = {
  wait: (history: History): History => without(history, isForAll),
  'many orders': (history: History): History => withFewOrders(history, 1),
  'concurrent lookups': (history: History): History => ({
    ...history,
    steps: history.steps.map((step) => (step.do === 'lookup' ? { ...step, atOnce: 1 } : step)),
  }),
} as const;

export const ofAccount = (history: History, account: string): History =>
  without(history, (step) => !isForAll(step) && accountOf(step, history) !== account);

/** Returns the ways to make a history smaller, with those that leave out the most first. `order` is the order that has failed. */
function simplificationsOf(first: History, order: string): readonly ((history: History) => History)[] {
  const isOfOtherOrder = (step: Step): boolean => !isForAll(step) && !('order' in step && step.order === order);
  const others = Object.keys(first.orders).filter((name) => name !== order);
  const withoutOrders = (names: readonly string[]) => (history: History) =>
    without(history, (step) => 'order' in step && names.includes(step.order));
  /** Halves, quarters and so on, down to single orders. */
  const groups: string[][] = [];
  for (let size = Math.ceil(others.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let start = 0; start < others.length; start += size) groups.push(others.slice(start, start + size));
  return [
    WITHOUT_CAUSE.wait,
    (history) => without(history, isOfOtherOrder),
    WITHOUT_CAUSE['many orders'],
    (history) => withFewOrders(history, 2),
    (history) => without(history, (step) => isOfOtherOrder(step) && !isOfManyOrders(step, history)),
    (history) => without(history, (step) => step.do === 'restart'),
    (history) => without(history, (step) => isWait(step) && step !== history.steps.findLast(isWait)),
    (history) => without(history, (step) => step.do === 'lookup'),
    WITHOUT_CAUSE['concurrent lookups'],
    ...groups.map(withoutOrders),
    ...first.steps.map((leftOut) => (history: History) => without(history, (step) => step === leftOut)),
  ];
}

/** Returns the smallest history found that still fails, or undefined if none has failed again. `history` has only the account of `order`. */
export async function shrink(
  history: History,
  order: string,
  fails: (history: History) => Promise<boolean>,
): Promise<History | undefined> {
  let smallest = history;
  let spent = 0;
  for (const simplify of simplificationsOf(history, order)) {
    const candidate = simplify(smallest);
    if (candidate.steps.length === 0 || isDeepStrictEqual(candidate, smallest)) continue;
    spent += hasWait(candidate) ? COST_OF_WAIT : 1;
    if (spent > BUDGET) break;
    if (await fails(candidate)) smallest = candidate;
  }
  return smallest !== history || (await fails(history)) ? smallest : undefined;
}
