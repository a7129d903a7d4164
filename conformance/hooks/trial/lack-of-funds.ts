/** Hooks that keep their own books may rightly refuse an order, because the stock or the funds are used up. */
import { NotReached } from '../../io/could-not-run.ts';
import type { Scale } from '../money/scale.ts';
import type { Answered, Called, Count } from '../record/history.ts';

/** Whether the hook that begins an order has refused one that has neither a hold nor an effect. */
export function isRefusalOfNewOrder({ hook, order, outcome }: Called, after: Count, canReserve: boolean): boolean {
  const [firstHook, firstPhase] = canReserve ? ['reserve', 'new'] : ['post', 'posting'];
  const isUntouched = [after.held, after.posted].every((count = 0) => count === 0);
  if (order.mayBeRefusedAt !== undefined) return false;
  return outcome === 'refused' && hook === firstHook && order.phase === firstPhase && !order.parent && isUntouched;
}

/** `accepted`: how many orders of the case are held or posted. Only a ledger has a `scale`. */
export function lackOfFunds({ hook, response }: Answered, accepted: number, scale: Scale | undefined): NotReached {
  const shown = response === undefined ? '' : ` (${response})`;
  const orders = accepted === 1 ? '1 order' : `${accepted} orders`;
  const ofActs =
    'If your acts have other fields than amount, currency and account, give them by `act` in the option `ledger`';
  if (scale !== undefined)
    return new NotReached(
      `${hook} refuses an order${shown} of a new account that has the funds. ${ofActs}${scale.hint}`,
    );
  return new NotReached(
    `${hook} refuses every new order${shown} after it has accepted ${orders} in this case. That is right if the funds or the stock are used up: the test needs enough for about 70 orders in each case. If there is enough, the request is wrong, or a release has not given it back. ${ofActs}, which also opens new accounts for each case`,
  );
}
