/**
 * A file may say nothing of what a job does, so that the checker never misses it. These functions tell when such a job is waited
 * for all the same. search/root.ts finds the *jobless* and the *awaited* actions that they use.
 */
import { isQueued, latestRequestIn } from '../check/queued-jobs.ts';
import { type CallEvent, callsIn, type Event } from '../history/events.ts';
import { type History, hasSucceeded } from '../history/history.ts';
import { firstJobCallIn, isJobCall } from '../history/jobs.ts';
import type { RunParts } from './run-parts.ts';

/** Whether a later action is refused until the job of the latest request is done. */
export function isJobNeededNext({ action, awaitedActions }: RunParts, history: History): boolean {
  const effect = latestRequestIn(history)?.effect;
  return effect !== action?.name && awaitedActions.some((name) => name === effect);
}

/** Whether the worker has begun a job since this request. A call to a route that makes no effect, such as a mail, counts too. */
export function hasShownJob(request: CallEvent, events: readonly Event[]): boolean {
  const firstEvent = events.indexOf(request);
  const hasCalledProvider = callsIn(events.slice(firstEvent)).some((call) => isJobCall(call) && !call.isStatement);
  return hasCalledProvider || firstJobCallIn(events, firstEvent) !== undefined;
}

/** The latest request of an action, if its response has promised a job that may still come. */
export function requestWithJobToCome(context: RunParts, history: History): CallEvent | undefined {
  const { action, joblessActions, events } = context;
  const request = latestRequestIn(history);
  if (action === undefined || request === undefined || !isQueued(history)) return undefined;
  const isKnownToBeJobless = joblessActions.some((name) => name === request.effect);
  return isKnownToBeJobless || hasShownJob(request, events) ? undefined : request;
}

/** The action that has succeeded just before the first one that did not. */
export function actionBeforeRefusal({ operations }: History): string | undefined {
  const sent = operations
    .filter(({ began }) => began !== undefined)
    .toSorted((a, b) => (a.began ?? 0) - (b.began ?? 0));
  const refusal = sent.findIndex((operation) => !hasSucceeded(operation));
  return refusal > 0 ? sent[refusal - 1]?.name : undefined;
}
