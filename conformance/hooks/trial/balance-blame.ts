/**
 * Says which hook has left the wrong balance that was read last, and how. The first row that fits decides:
 *
 * | The balance | Hook | Code |
 * | --- | --- | --- |
 * | lacks only the `paid` of a payment that the service may have deleted | post | `forgets-key` |
 * | would be right if an open hold had ended | reserve | `hold-ends-early` |
 * | is wrong after a late reserve for a key that has ended a day ago | reserve | `forgets-key` |
 * | is wrong after a reserve that its release had overtaken | release | `overtaken` |
 * | has gained funds by the post or release of an expired hold | that hook | `uses-expired-hold` |
 * | is wrong in any other way | the suspected call, or release for an expiry | `wrong-balance` |
 */
import { hookFor } from '../../kit/sink/hooks.ts';
import type { TestAccount } from '../money/accounts.ts';
import { hasReservedAfterRelease } from '../record/circumstances.ts';
import type { CallRecord, Order } from '../record/facts.ts';
import type { HookViolation } from '../record/violation.ts';
import type { BalanceReader } from './balance-reader.ts';
import type { HooksDriver } from './driver.ts';

interface WrongBalance {
  readonly account: TestAccount;
  /** The interrupted call, or else the last one. */
  readonly suspect: Pick<CallRecord, 'hook' | 'order'>;
  /** False if the balance has changed by itself since that call, or may still lag. */
  readonly isCausedByCalls: boolean;
}

/** `order` is the order that a report is about. */
export function blameForBalance(
  { account, suspect, isCausedByCalls }: WrongBalance,
  { history, ages }: HooksDriver,
  balances: BalanceReader,
): Omit<HookViolation, 'saw'> & { readonly order: Order } {
  const { order } = suspect;
  /** A job that ends an expired hold does the work of `release`. */
  const isOfExpiry = order.interruptedJob?.job === 'timed' || (order.mayHaveExpired === true && order.phase === 'held');
  const suspectedHook = isOfExpiry ? 'release' : hookFor(suspect.hook, order.call);
  const books = balances.otherWrongBooks;
  if (books !== undefined) return { order, hook: suspectedHook, code: 'hooks/wrong-balance', books };
  const forgotten = balances.paymentThatIsForgotten(account);
  if (forgotten !== undefined) return { order: forgotten, hook: 'post', code: 'hooks/forgets-key' };
  const hold = balances.holdThatHasEnded(account);
  if (hold !== undefined)
    return {
      order: hold,
      hook: 'reserve',
      code: 'hooks/hold-ends-early',
      overflowsTimer: ages.mayHaveOverflowed(hold),
    };

  const isAfterCall = history.calls.findLast((called) => account.orders.has(called.order)) === history.calls.at(-1);
  const isLateReserve = suspect.hook === 'reserve' && (order.phase === 'posted' || order.phase === 'released');
  if (isLateReserve && isAfterCall && ages.wasReservedWhenOld(order))
    return { order, hook: 'reserve', code: 'hooks/forgets-key' };
  const wasOvertaken = hasReservedAfterRelease(history, order);
  const hook = wasOvertaken ? 'release' : suspectedHook;
  const moved = balances.howMuchMoved(account, order, hook, isCausedByCalls);
  if (wasOvertaken) return { order, hook, code: 'hooks/overtaken', moved };
  const hasUsedExpiredHold =
    order.mayHaveExpired === true && !isOfExpiry && isAfterCall && balances.hasGainedFunds(account);
  return hasUsedExpiredHold
    ? { order, hook, code: 'hooks/uses-expired-hold' }
    : { order, hook, code: 'hooks/wrong-balance', moved };
}
