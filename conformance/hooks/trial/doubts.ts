/**
 * Some violations may be the work of a lawful design, and so are only warnings. The suite then judges their account no further, since it cannot tell what that
 * account must show.
 *
 * | The violation | may be lawful because | Warning |
 * | --- | --- | --- |
 * | a key is unknown 26 hours after its order has ended | the service deletes old records | `forgets-keys` |
 * | a hold of an existing API ends after an hour | its file states no length | `hold-length-not-stated` |
 * | a call stays unclear on an account with many orders | the service limits the rate of requests | `no-outcome-after-many-orders` |
 */
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { durationAsText } from '../../harness/effects-file/lengths.ts';
import { NotJudged } from '../../io/could-not-run.ts';
import { isAmongManyOrders } from '../record/circumstances.ts';
import type { Order } from '../record/facts.ts';
import { type HookViolation, isFailureOfCall, RULE_OF_HOOK } from '../record/violation.ts';
import { type HooksDriver, USUAL_HOLD_MS } from './driver.ts';

/** Ends the calls for an order whose violation is only a warning. The case goes on with other accounts. */
export class AccountNotJudged extends NotJudged {}

/** Runs the work, and returns false if it has met an account that is not judged any more. */
export const unlessAccountIsNotJudged = (work: Promise<unknown>): Promise<boolean> =>
  work.then(
    () => true,
    (error: unknown) => (error instanceof AccountNotJudged ? false : Promise.reject(error)),
  );

/** Returns the warning that takes the place of this violation, or undefined if no lawful design explains the violation. */
export function warningInPlaceOf(violation: HookViolation, order: Order, driver: HooksDriver): Remark | undefined {
  const { ages, history, setup } = driver;
  const { hook, code, saw } = violation;
  const rules = [RULE_OF_HOOK[hook]];
  if (ages.mayBeForgotten(order) && (code === 'hooks/forgets-key' || isFailureOfCall(violation))) {
    const age = durationAsText(ages.msSinceEnd(order));
    return remark('forgets-keys', `a key was not known ${age} after its order had ended: ${saw}`, { rules });
  }
  const hasStatedNoLength = setup.program.ownRoutes !== undefined && setup.program.statedHoldMs === Infinity;
  const hasHoldEnded = code === 'hooks/hold-ends-early' || code === 'hooks/hold-not-posted';
  if (hasHoldEnded && hasStatedNoLength && ages.msSinceReserve(order) > USUAL_HOLD_MS) {
    const age = durationAsText(ages.msSinceReserve(order));
    const remedy = 'give the service "expires": { "hold": LENGTH }, with a length such as "7d"';
    return remark(
      'hold-length-not-stated',
      `a hold had ended after ${age}, and the file does not say how long the API keeps a hold: ${remedy}`,
    );
  }
  const isUnclear = code === 'hooks/never-clear' || code === 'hooks/throws';
  if (!isUnclear || !isAmongManyOrders(history, order)) return undefined;
  const text = `on an account with many orders, ${saw} That is right only if an account has a limit on its requests`;
  return remark('no-outcome-after-many-orders', text, { subject: hook.toLowerCase(), rules });
}
