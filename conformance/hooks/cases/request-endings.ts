/** The endings (`endings.ts`) of the attempts in which a request to the provider has met a fault. */
import { type HookName, hookFor } from '../../kit/sink/hooks.ts';
import type { Attempt } from '../interruptions/interrupt.ts';
import { hookThatEnds } from '../interruptions/transitions.ts';
import { isDefinite } from '../record/calls.ts';
import type { CompletedCall, Order, RequestRecord } from '../record/facts.ts';
import { nextCall } from '../record/next-calls.ts';
import { deliverLateRequests, endOrder, expectReleased } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** How often an order is retried after a fault from which right hooks may never recover. */
const TRIES_OF_OPEN_ORDER = 3;

/** Returns the hook that ends an order after a call of this hook was interrupted. */
export const lastHookAfter = (hook: HookName, order: Order): 'release' | 'post' =>
  hookThatEnds(order, hook === 'reserve' || hook === 'release' ? 'release' : 'post');

/**
 * Checks a "done" that followed a fault, if no records show what the call has done. The next hook must then agree: a reserved order can be
 * posted, a posted one is found, and a released one has no hold.
 */
async function confirmDone(trial: HooksTrial, { hook, order, outcome, sent }: CompletedCall): Promise<void> {
  if (outcome !== 'done' || hook === 'lookUp' || (await trial.driver.count(order)).isInferred !== true) return;
  if (sent.every(({ fault }) => fault === undefined)) return;
  await trial.verdict.blaming({ hook: hookFor(hook, order.call), code: 'hooks/unclear-as-done' }, async () => {
    if (hook === 'release') await expectReleased(trial, order, 'hooks/hold-left');
    else await trial.calls.untilDefinite(hook === 'reserve' ? 'post' : 'lookUp', order);
  });
}

/** Ends the order of an attempt as the kit would. The kit releases a key whose reserve was unclear, and retries any other hook. */
export async function goOnAsKit(trial: HooksTrial, { called }: Attempt): Promise<void> {
  const { hook, order, outcome } = called;
  const lastHook = lastHookAfter(hook, order);
  /** No release follows "not now", so a request that is still on its way must reserve nothing. */
  if (hook === 'reserve' && outcome === 'not now') await deliverLateRequests(trial);
  if (hook !== 'reserve') await confirmDone(trial, called);
  await endOrder(trial, order, lastHook);
  /** A late reserve must not make a new hold. */
  if (hook === 'release') await trial.calls.once('reserve', order);
  if (lastHook === 'release') await expectReleased(trial, order, 'hooks/overtaken');
  else if (!trial.driver.hasProviderRecords) await trial.calls.untilDefinite('lookUp', order);
}

/** The other end of an attempt at `reserve`: a duplicate arrives, and must not make a second hold. The kit posts only after a reserve that was done. */
export async function repeatReserve(trial: HooksTrial, { called }: Attempt): Promise<void> {
  const { order } = called;
  await confirmDone(trial, called);
  await trial.calls.once('reserve', order);
  await endOrder(trial, order, nextCall('reserve', called.outcome, 'COMMIT') === 'post' ? 'post' : 'release');
}

/**
 * True if the request has failed permanently (`declines`), or the provider replays its error for every retry (`error-stored`). Right hooks may then have to
 * leave the order open, but whatever they respond must still be true.
 */
const mayStayOpen = ({ fault }: RequestRecord): boolean =>
  fault?.declines === true || fault?.providerFault === 'error-stored';

/** Like `goOnAsKit`, after a fault that only some providers have, such as a capture that stays pending. */
export async function endUnlessOrderStaysOpen(trial: HooksTrial, attempt: Attempt): Promise<void> {
  const { hook, order, sent } = attempt.called;
  if (!sent.some(mayStayOpen)) return goOnAsKit(trial, attempt);
  const lastHook = lastHookAfter(hook, order);
  for (let tries = 0; tries < TRIES_OF_OPEN_ORDER; tries++) {
    if (lastHook === 'post' && (await trial.calls.once('lookUp', order)).outcome !== 'absent') continue;
    if (isDefinite((await trial.calls.once(lastHook, order)).outcome)) break;
  }
  await trial.calls.checkBooks(order);
}
