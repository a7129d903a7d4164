/** What an account must show after the responses that its orders have got, and how a vendor's balance is read. All of it is pure. */

import { excerpt } from '../../../model/excerpt.ts';
import { misspeltName } from '../../../model/nearest-name.ts';
import type { Circumstances } from '../../../properties/results/reasons/hooks.ts';
import type { Hooks } from '../../kit/sink/hooks.ts';
import type { CompletedCall } from '../record/history.ts';

const PARTS = ['free', 'held', 'paid'] as const;

/** A part that is missing is not compared. */
export type Balance = { readonly free?: number; readonly held?: number; readonly paid?: number };
export type ExpectedBalance = Balance & { readonly free: number };

/** The money of one order. */
export interface Position {
  readonly amount: number;
  readonly state: 'none' | 'held' | 'paid' | 'released';
  /** The hook whose call may or may not have had its effect. */
  readonly uncertainCall?: 'reserve' | 'post' | 'release';
  readonly isRefund?: boolean;
}

export function positionAfter(before: Position, { hook, outcome }: Pick<CompletedCall, 'hook' | 'outcome'>): Position {
  const { uncertainCall, ...certain } = before;
  const { state } = before;
  /** The test posts a released key to see whether a reservation is left, and has its own verdict on that. */
  if (state === 'released' && hook === 'post' && outcome === 'done') return { ...before, uncertainCall: hook };
  if (state === 'paid' || state === 'released') return before;
  switch (hook) {
    case 'reserve':
      if (state === 'held' || (uncertainCall ?? hook) !== hook || outcome === 'not now') return before;
      if (outcome === 'unknown') return { ...before, uncertainCall: hook };
      return outcome === 'done' ? { ...certain, state: 'held' } : certain;
    case 'post':
      if (outcome === 'refused' && state === 'none' && (uncertainCall ?? hook) === hook) return certain;
      return outcome === 'done' ? { ...certain, state: 'paid' } : { ...before, uncertainCall: hook };
    case 'release':
      return outcome === 'done' || outcome === 'absent'
        ? { ...certain, state: 'released' }
        : { ...before, uncertainCall: hook };
    case 'lookUp':
      return outcome === 'done' && uncertainCall === 'post' ? { ...certain, state: 'paid' } : before;
  }
}

/** Books may count payments before or after their refunds, so `paid` is left out once there is one. */
export function expectedBalance(funds: number, positions: readonly Position[]): ExpectedBalance {
  const sumOf = (wanted: Position['state'], ofRefunds = false): number =>
    positions
      .filter(({ state, isRefund = false }) => state === wanted && isRefund === ofRefunds)
      .reduce((sum, { amount }) => sum + amount, 0);
  const [held, paid, refunded] = [sumOf('held'), sumOf('paid'), sumOf('paid', true)];
  return { free: funds - held - paid + refunded, held, ...(refunded === 0 && { paid }) };
}

/** Continues "the account". Undefined if the balance is as it is due. */
export function differenceOf(found: Balance, expected: ExpectedBalance): string | undefined {
  const compared = PARTS.filter((part) => found[part] !== undefined && expected[part] !== undefined);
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

/** What this hook must have moved to leave such a balance. `amount` is 0 if nothing was to be moved. Undefined if the parts disagree. */
export function movedBy(
  hook: keyof Hooks,
  amount: number,
  found: Balance,
  expected: ExpectedBalance,
): Circumstances['moved'] {
  if (expected.free < 0) return 'more than the funds';
  const differences = PARTS.map((part) => ({ part, by: Number(found[part]) - Number(expected[part]) })).filter(
    ({ by }) => by,
  );
  /** An amount in the wrong unit is a multiple too, but no run has so many repeats. */
  const isOtherAmount = differences.some(({ by }) => by % amount !== 0 || Math.abs(by) > 8 * amount);
  if (amount > 0 && isOtherAmount) return 'another amount';
  const excesses = differences.map(({ part, by }) => by * DIRECTIONS[hook][part]);
  if (excesses.every((excess) => excess > 0)) return 'too much';
  return excesses.every((excess) => excess < 0) ? 'too little' : undefined;
}

/** It throws a sentence if the value is no balance. `hadFree`: an earlier balance of the same ledger had that part. */
export function balanceIn(value: unknown, hadFree = false): Balance {
  const fields: Readonly<Record<string, unknown>> = Object(value);
  const missing = PARTS.filter((part) => fields[part] === undefined);
  for (const name of Object.keys(fields)) {
    const meant = misspeltName(name, missing);
    if (meant !== undefined) throw new Error(`its result has the field ${name}: call that ${meant}`);
  }
  if (missing.includes('free') && (hadFree || missing.length > 1))
    throw new Error(
      'its result has no field free: return one object { free, held, paid }, or always { held, paid } if your accounts have no funds',
    );
  const amountOf = (part: string): number => {
    const text = String(fields[part] ?? 0);
    if (text.trim() !== '' && Number.isFinite(Number(text))) return Number(text);
    throw new Error(`its ${part} is no amount (${excerpt(text)}): return a number, a bigint or digits`);
  };
  const given = PARTS.filter((part) => !missing.includes(part));
  return Object.fromEntries(given.map((part) => [part, amountOf(part)])) as Balance;
}
