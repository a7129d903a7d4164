/** How each order of a soak must end: paid once everywhere, paid nowhere, or refunded once because a provider has refused it. */
import type { Order } from './orders.ts';

/** For one order at one provider. A prepare is repeated for as long as an outage lasts, so holds without a bound exceed it. */
const MOST_HOLDS = 5;

/** What can be seen of one order at one sink. */
export interface Account {
  readonly sink: string;
  /** How many of each the provider has booked. */
  readonly holds: number;
  readonly payments: number;
  readonly refunds: number;
  /** The holds that are neither paid nor released. */
  readonly openHolds: number;
  /** Those of them that a restored journal has no trace of. The alert about the whole journal stands for them. */
  readonly forgottenHolds: number;
  /** The sidecar lists the child as under way. */
  readonly isUnderWay: boolean;
  /** An operator has been told that the provider refuses the post. */
  readonly isRefusalTold: boolean;
  /** An operator has been told that the sink cannot finish it, since it has lost a record or is dead. */
  readonly isExcused: boolean;
}

function violationsAt(account: Account, { refusedBy }: Order, accounts: readonly Account[]): readonly string[] {
  const { sink, holds, payments, refunds, openHolds, forgottenHolds, isExcused } = account;
  const isCommitted = accounts.some((each) => each.payments > 0 || each.isRefusalTold);
  const isUnpaid = isCommitted && payments === 0;
  const refuses = sink === refusedBy;
  const isRefundDue = refusedBy !== undefined && payments > 0;
  /** The coordinator asks for a refund only after both sinks have responded to its commit. */
  const isRefundExcused = accounts.some((each) => each.isExcused);
  const areHoldsTold = isExcused || (refuses && account.isRefusalTold);
  const found = [
    payments > 1 && `is paid ${payments} times`,
    holds > MOST_HOLDS && `had ${holds} holds`,
    isUnpaid && openHolds === 0 && 'is released, but committed elsewhere',
    isUnpaid && !refuses && !isExcused && 'is not paid, but committed elsewhere, and nobody is told',
    openHolds > forgottenHolds && !areHoldsTold && 'has a hold of which nobody is told',
    refunds > 1 && `is refunded ${refunds} times`,
    refunds > 0 && !isRefundDue && 'is refunded, but no refund is due',
    refunds === 0 && isRefundDue && !isRefundExcused && 'is not refunded, and nobody is told',
    account.isUnderWay && 'is still under way',
  ];
  return found.filter(Boolean).map((what) => `at ${sink} ${what}`);
}

export function violationsOf(
  order: Order,
  accounts: readonly Account[],
  isOpenAtCoordinator: boolean,
): readonly string[] {
  const atSinks = accounts.flatMap((account) => violationsAt(account, order, accounts));
  const isStuck = isOpenAtCoordinator && !accounts.some(({ isExcused }) => isExcused);
  const atCoordinator = isStuck ? ['is still open at the coordinator'] : [];
  return [...atSinks, ...atCoordinator].map((what) => `${order.id} ${what}`);
}
