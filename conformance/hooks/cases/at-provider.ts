/** Cases for which the harness must simulate the provider: it declines orders, or lets a day pass. */
import { DAY } from '../../harness/effects-file/lengths.ts';
import { NotApplicable } from '../../io/could-not-run.ts';
import { applyEvents } from '../interruptions/transitions.ts';
import { type OrderMachineState, pathTo } from '../order/machine.ts';
import type { Order } from '../record/facts.ts';
import { longestHoldMs } from '../trial/hold-lengths.ts';
import { endOrder, heldOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

const THREE_DAYS_MS = 3 * 24 * 3_600_000;

/** From now on, the provider refuses each new hold or payment for this order. */
export function markDeclined({ driver }: HooksTrial, order: Order): Order {
  driver.history.add({ type: 'declined', order });
  return order;
}

/** `hooks-declined`: the hooks must pass a refusal of the provider on, and must neither say "done" nor stay at "unknown". */
export async function declinedOrders(trial: HooksTrial): Promise<void> {
  // The provider declines the post of a held order, twice. Lookup must find no effect.
  const order = markDeclined(trial, await heldOrder(trial));
  await trial.calls.untilDefinite('post', order);
  await trial.calls.once('post', order);
  await trial.calls.untilDefinite('lookUp', order);
  if (!trial.canReserve || !trial.driver.provider.books.hasHolds) return;

  // The provider declines a hold. A release must still succeed, with or without a reserve before it.
  for (const hooks of [['reserve', 'release'], ['release']] as const) {
    const other = markDeclined(trial, trial.driver.newOrder());
    for (const hook of hooks) await trial.calls.untilDefinite(hook, other);
  }
}

/** `hooks-a-day-later`: providers forget idempotency keys after a day, so a retry after that must not rely on them. */
export async function aDayLater(trial: HooksTrial): Promise<void> {
  const { driver } = trial;
  // One hold is for an hour, and the others for up to three days. The replies to one post and to one reserve are lost.
  const forDays = { holdMs: trial.canReserve ? await longestHoldMs(trial, THREE_DAYS_MS) : THREE_DAYS_MS };
  if (forDays.holdMs <= DAY) throw new NotApplicable('only for hooks that accept a hold of more than a day');
  const shortHold = await heldOrder(trial);
  const longOrderIn = (state: OrderMachineState) => applyEvents(trial, driver.furtherOrder(forDays), pathTo(state));
  const [longHold, lostPost] = [await longOrderIn('held'), await longOrderIn('maybe posted')];
  const lostReserve = trial.canReserve ? await longOrderIn('maybe held') : undefined;

  driver.passDay();

  // The release must find its hold, the post must not pay twice, and the long hold must still be there.
  if (lostReserve !== undefined) await endOrder(trial, lostReserve, 'release');
  for (const order of [lostPost, longHold]) await endOrder(trial, order, 'post');

  // The short hold may rightly have expired. Its post may then be refused.
  const hasExpired = trial.canReserve && (await driver.count(shortHold)).held === 0;
  if (hasExpired) driver.history.add({ type: 'hold is over', order: markDeclined(trial, shortHold) });
  await trial.calls.untilDefinite('post', shortHold);
}
