/**
 * A *history* is the life of some accounts as plain data: their funds, their orders, and the steps that the suite takes. It has no fault and no expected
 * result, since the duties judge each response. For example, this history pays with a hold that has expired:
 *
 *     { accounts: { a1: 3000 },
 *       orders: { o1: { account: 'a1', amount: 2000, seconds: 3659 } },
 *       steps: [{ do: 'reserve', order: 'o1' }, { do: 'wait', seconds: 3719, until: 'after the end', ofHolds: 3659 }, { do: 'post', order: 'o1' }] }
 *
 * Any step may be left out, since a step that the kit could not take in the state of its order is skipped. Saved failures have this form, so it is released.
 */
import * as z from 'zod';

const name = z.string().max(16);
const units = z.int().min(0);
/** A year. */
const seconds = z.int().min(0).max(31_536_000);

/** An amount in minor units, or a share of what the account has free when the order is made. All that is free is `{ percentOfFree: 100, plus: 0 }`. */
const amountSchema = z.union([units.min(1), z.strictObject({ percentOfFree: units.max(100), plus: z.int() })]);

const orderSchema = z.strictObject({
  account: name,
  amount: amountSchema,
  /** The length of the hold. */
  seconds,
  /** The order stands for so many equal orders, each of which takes each step. */
  count: units.min(1).max(100_000).optional(),
});

const stepSchema = z.discriminatedUnion('do', [
  /** An `audit` repeats the calls that the kit could still make for the key. */
  z.strictObject({ do: z.enum(['reserve', 'post', 'release', 'refund', 'audit']), order: name }),
  z.strictObject({ do: z.literal('lookup'), order: name, atOnce: units.min(1).max(32) }),
  z.strictObject({ do: z.literal('top up'), account: name }),
  z.strictObject({ do: z.literal('restart') }),
  /** Lets time pass until just before or just after the end of the open holds with the length `ofHolds`. If there are none, `seconds` pass. */
  z.strictObject({
    do: z.literal('wait'),
    seconds,
    until: z.enum(['before the end', 'after the end']),
    ofHolds: seconds,
  }),
]);

export const historySchema = z
  .strictObject({
    /** The funds of each account. */
    accounts: z.record(name, units),
    /** The accounts that also get a balance in a second currency, if the ledger allows that. */
    withSecondCurrency: z.array(name).optional(),
    orders: z.record(name, orderSchema),
    steps: z.array(stepSchema).max(10_000),
  })
  .refine(
    (history) =>
      history.steps.every((step) => isForAll(step) || Object.hasOwn(history.accounts, accountOf(step, history) ?? '')),
    'a step names an order or an account that the history lacks',
  );

export type Amount = z.infer<typeof amountSchema>;
export type PlannedOrder = z.infer<typeof orderSchema>;
export type Step = z.infer<typeof stepSchema>;
export type Wait = Extract<Step, { do: 'wait' }>;

export interface History {
  readonly accounts: Readonly<Record<string, number>>;
  readonly withSecondCurrency?: readonly string[] | undefined;
  readonly orders: Readonly<Record<string, PlannedOrder>>;
  readonly steps: readonly Step[];
}

/** A wait and a restart concern all accounts. */
export const isForAll = (step: Step): boolean => step.do === 'wait' || step.do === 'restart';

export function accountOf(step: Step, { orders }: Pick<History, 'orders'>): string | undefined {
  if ('order' in step) return orders[step.order]?.account;
  return 'account' in step ? step.account : undefined;
}

/** Returns the history with these steps, and with only the orders and accounts that they use. */
export function withSteps(history: History, steps: readonly Step[]): History {
  const usedOrders = new Set(steps.flatMap((step) => ('order' in step ? step.order : [])));
  const usedAccounts = new Set(steps.map((step) => accountOf(step, history)));
  const withSecondCurrency = (history.withSecondCurrency ?? []).filter((account) => usedAccounts.has(account));
  return {
    accounts: Object.fromEntries(Object.entries(history.accounts).filter(([account]) => usedAccounts.has(account))),
    ...(withSecondCurrency.length > 0 && { withSecondCurrency }),
    orders: Object.fromEntries(Object.entries(history.orders).filter(([order]) => usedOrders.has(order))),
    steps,
  };
}

/** Returns the amount in minor units, which is at least 1. */
export function unitsOf(amount: Amount, free: number): number {
  if (typeof amount === 'number') return amount;
  return Math.max(1, Math.floor((free * amount.percentOfFree) / 100) + amount.plus);
}
