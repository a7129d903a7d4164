/**
 * Computes the balance that an account must show from the positions of its orders, and compares that with the balance that was read.
 * All functions are pure.
 *
 * For example, an account opens with 1,000. After a hold of 300 and a payment of 200, it must show `{ free: 500, held: 300, paid: 200 }`.
 */

import type { Circumstances } from '../../../properties/results/reasons/hooks.ts';
import type { Hooks } from '../../kit/sink/hooks.ts';
import type { Money, Order } from '../record/facts.ts';

export const SUMS = ['free', 'held', 'paid'] as const;

/** A sum that is missing is not compared. */
export type Balance = { readonly free?: number; readonly held?: number; readonly paid?: number };
/** The pots that an account has, such as `{ cash: 700, bonus: 300 }`. */
export type Parts = Readonly<Record<string, number>>;
export type LedgerReading = Balance & { readonly parts?: Parts };
export type ExpectedBalance = Balance & { readonly free: number };

/** The amount of one order, and where that money is. */
export interface Position extends Pick<Money, 'state'> {
  readonly amount: number;
  readonly isRefund?: boolean;
}

/** Adds up the positions of an account's orders. Books may count `paid` before or after refunds, so it is left out once there is a refund. */
export function expectedBalance(funds: number, positions: readonly Position[]): ExpectedBalance {
  const sumOf = (wanted: Position['state'], { ofRefunds = false } = {}): number =>
    positions
      .filter(({ state, isRefund = false }) => state === wanted && isRefund === ofRefunds)
      .reduce((sum, { amount }) => sum + amount, 0);
  const [held, paid, refunded] = [sumOf('held'), sumOf('paid'), sumOf('paid', { ofRefunds: true })];
  return { free: funds - held - paid + refunded, held, ...(refunded === 0 && { paid }) };
}

/**
 * The expected balance counts an expired hold as given back, but the hooks may keep it until its release. This returns the balance that was found as it would
 * be without those of these holds that it seems to show still. So with one expired hold of 300, `{ free: 700, held: 300 }` becomes `{ free: 1000, held: 0 }`.
 */
export function withoutExpiredHolds(found: Balance, expected: ExpectedBalance, amounts: readonly number[]): Balance {
  const possibleSums = new Set([0]);
  for (const amount of amounts) for (const sum of [...possibleSums]) possibleSums.add(sum + amount);
  const surplus = found.held === undefined ? expected.free - Number(found.free) : found.held - Number(expected.held);
  const [stillHeld = 0] = [...possibleSums].sort((one, other) => Math.abs(one - surplus) - Math.abs(other - surplus));
  return {
    ...found,
    ...(found.free !== undefined && { free: found.free + stillHeld }),
    ...(found.held !== undefined && { held: found.held - stillHeld }),
  };
}

/** Returns undefined if each part is as it was, and otherwise words that continue "the account". */
export function describeChangedParts(found: Parts, before: Parts): string | undefined {
  const names = Object.keys({ ...before, ...found }).filter((name) => (found[name] ?? 0) !== (before[name] ?? 0));
  const textOf = (parts: Parts): string => names.map((name) => `${name} ${parts[name] ?? 0}`).join(', ');
  return names.length === 0
    ? undefined
    : `has ${textOf(found)}. Expected ${textOf(before)}, as before its orders, which were all released`;
}

/**
 * Returns undefined if the balance is as expected, and otherwise words that continue "the account", such as "has free 400. Expected free
 * 500".
 */
export function describeWrongBalance(found: Balance, expected: ExpectedBalance): string | undefined {
  const compared = SUMS.filter((part) => found[part] !== undefined && expected[part] !== undefined);
  const textOf = (balance: Balance): string => compared.map((part) => `${part} ${balance[part]}`).join(', ');
  if (expected.free < 0)
    return `has ${textOf(found)}. Expected a refusal, since its orders exceed its funds by ${-expected.free}`;
  if (compared.every((part) => found[part] === expected[part])) return undefined;
  return `has ${textOf(found)}. Expected ${textOf(expected)}`;
}

/** In which direction each hook moves each part. A post takes from `free` only if it has no reservation, or pays twice. */
const DIRECTIONS: Readonly<Record<keyof Hooks, Required<Balance>>> = {
  reserve: { free: -1, held: 1, paid: 0 },
  post: { free: -1, held: -1, paid: 1 },
  release: { free: 1, held: -1, paid: 0 },
  reverse: { free: 1, held: 0, paid: 0 },
  lookUp: { free: 0, held: 0, paid: 0 },
};

/**
 * Returns the hooks whose money the ledger has not shown yet for this order. `state` is where the responses say the money is, `booked` is where the ledger has
 * last shown it, `mayHaveHeld` says that a reserve may have made a hold, and `parent` is the payment that a refund undoes.
 */
export function openMovesOf({
  money: { state },
  booked,
  mayHaveHeld,
  parent,
}: Pick<Order, 'money' | 'booked' | 'mayHaveHeld' | 'parent'>): readonly (keyof Hooks)[] {
  if (state === booked || state === 'none') return [];
  if (parent !== undefined) return state === 'paid' ? ['reverse'] : [];
  if (mayHaveHeld !== true) return state === 'paid' ? ['reserve', 'post'] : [];
  const ofEnd = { held: [], paid: ['post'], released: ['release'] } as const;
  return [...(booked === undefined ? (['reserve'] as const) : []), ...ofEnd[state]];
}

/** Money that a hook has promised to move, and that a background job may still have to move. */
export interface OpenMove {
  readonly hook: keyof Hooks;
  readonly amount: number;
}

/**
 * True if jobs that have not yet made these moves, or have made them only in part, can explain the balance. So after a post of 100 whose
 * hold was booked, `paid` may be 100 too low, but never too high.
 */
export function mayBeUnderWay(found: Balance, expected: ExpectedBalance, moves: readonly OpenMove[]): boolean {
  if (expected.free < 0) return false;
  return SUMS.every((part) => {
    const missing = Number(expected[part]) - Number(found[part]);
    /** A post takes from `free` only through its reservation. */
    const changes = moves.map(({ hook, amount }) =>
      hook === 'post' && part === 'free' ? 0 : DIRECTIONS[hook][part] * amount,
    );
    const explained = changes.filter((change) => change * missing > 0).reduce((sum, change) => sum + change, 0);
    return Number.isNaN(missing) || Math.abs(missing) <= Math.abs(explained);
  });
}

/** No case repeats a call more often. So a difference of 100 times the amount is an amount in the wrong unit, and not 100 repeats. */
const MOST_REPEATS = 8;

/**
 * Says how this hook must have erred to leave such a balance. After a release of 100, `free` that is 100 too high gives "too much", and
 * `free` that is 7 too high gives "another amount". The result is undefined if the parts of the balance disagree. `amount` is 0 if the hook
 * was to move nothing.
 */
export function howMoneyMoved(
  hook: keyof Hooks,
  amount: number,
  found: Balance,
  expected: ExpectedBalance,
): Circumstances['moved'] {
  if (expected.free < 0) return 'more than the funds';
  const differences = SUMS.map((part) => ({ part, by: Number(found[part]) - Number(expected[part]) })).filter(
    ({ by }) => by !== 0 && !Number.isNaN(by),
  );
  const isOtherAmount = differences.some(({ by }) => by % amount !== 0 || Math.abs(by) > MOST_REPEATS * amount);
  if (amount > 0 && isOtherAmount) return 'another amount';
  const excesses = differences.map(({ part, by }) => by * DIRECTIONS[hook][part]);
  if (excesses.every((excess) => excess > 0)) return 'too much';
  return excesses.every((excess) => excess < 0) ? 'too little' : undefined;
}
