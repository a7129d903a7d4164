/**
 * Only the whole key tells one order from another. These cases make orders that have much else in common. They find hooks that identify an
 * order by its account, by the id of its transaction (the *composite*) or of its part in that (the *child*), or by a piece of the key.
 */

import type { HookCall } from '../../kit/sink/hooks.ts';
import type { Order } from '../record/facts.ts';
import { endOrder, furtherHeldOrder, heldOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** Each function takes the call of one order, and returns the fields that make a second order similar. `reservationId` is the key. */
const SIMILARITIES: readonly ((call: HookCall) => Partial<HookCall>)[] = [
  ({ act, compositeId }) => ({ act, compositeId }),
  ({ act, childId }) => ({ act, childId }),
  /** The keys differ only in their last character, or only in their first. */
  ({ reservationId: key }) => ({ reservationId: `${key.slice(0, -1)}${key.endsWith('0') ? 1 : 0}` }),
  ({ reservationId: key }) => ({ reservationId: `${key.startsWith('0') ? 1 : 0}${key.slice(1)}` }),
];

/** Reserves two orders for each similarity, and gives both to `run`. */
async function forEachSimilarPair(
  trial: HooksTrial,
  run: (first: Order, second: Order) => Promise<unknown>,
): Promise<void> {
  for (const similarTo of SIMILARITIES) {
    const first = await heldOrder(trial);
    await run(first, await furtherHeldOrder(trial, similarTo(first.call)));
  }
}

/** Releases one order, and posts the other. If that post fails, the release has ended the wrong hold. */
async function releaseOneAndPostOther(trial: HooksTrial, toRelease: Order, toPost: Order): Promise<void> {
  await trial.calls.untilDefinite('release', toRelease);
  await trial.verdict.blaming({ hook: 'release', code: 'hooks/wrong-thing' }, () => endOrder(trial, toPost, 'post'));
}

/** `hooks-alike`: after the first order is posted, the second must be "absent", and must then get an effect of its own. */
export function postSimilarOrders(trial: HooksTrial): Promise<void> {
  return forEachSimilarPair(trial, async (first, second) => {
    await endOrder(trial, first, 'post');
    for (const hook of ['lookUp', 'post', 'lookUp'] as const) await trial.calls.untilDefinite(hook, second);
  });
}

/** `hooks-release-of-one`: the older order is released, then the newer, and then one that was never reserved. The other hold must stay. */
export async function releaseOneOfTwo(trial: HooksTrial): Promise<void> {
  await forEachSimilarPair(trial, (first, second) => releaseOneAndPostOther(trial, first, second));
  await forEachSimilarPair(trial, (first, second) => releaseOneAndPostOther(trial, second, first));
  await releaseOneAndPostOther(trial, trial.driver.newOrder(), await furtherHeldOrder(trial));
}

/** `hooks-second-attempt`: a released order is reserved again under a new key. A late copy of the first release must leave the new hold. */
export async function secondAttempt(trial: HooksTrial): Promise<void> {
  const first = await endOrder(trial, await heldOrder(trial), 'release');
  const { reservationId: _key, reservationReference: _reference, ...allButKey } = first.call;
  await releaseOneAndPostOther(trial, first, await furtherHeldOrder(trial, allButKey));
}
