/**
 * A file may say nothing of what a job does, so that the checker never misses it. These functions tell when such a job is waited
 * for all the same. search/root.ts finds the *jobless* and the *awaited* actions that they use.
 */
import { isQueued, latestRequestIn } from '../check/queued-jobs.ts';
import { type CallEvent, callsIn } from '../history/events.ts';
import { type History, hasSucceeded, inOrderOfBeginning } from '../history/history.ts';
import { firstJobCallIn, isJobCall } from '../history/jobs.ts';
import type { RunParts } from './run-parts.ts';

/** Whether a later action is refused until the job of the latest request is done. */
export function isJobNeededNext({ action, awaitedActions }: RunParts, history: History): boolean {
  const effect = latestRequestIn(history)?.effect;
  return effect !== action?.name && awaitedActions.some((name) => name === effect);
}

/** The latest request, if its response has promised a job, and no earlier run has waited for that in vain. */
export function requestThatPromisesJob({ joblessActions }: RunParts, history: History): CallEvent | undefined {
  const request = isQueued(history) ? latestRequestIn(history) : undefined;
  return joblessActions.some((name) => name === request?.effect) ? undefined : request;
}

/**
 * Whether the run loses nothing if it does not wait after this request. After the request under test, each call of the worker is
 * a fault point. After an earlier one, a call that makes no effect, such as a mail, a ping or a heartbeat, does not matter.
 */
export function wasAwaitedInVain(request: CallEvent, { action, events, polls }: RunParts): boolean {
  const firstEvent = events.indexOf(request);
  const jobCalls = callsIn(events.slice(firstEvent)).filter(isJobCall);
  const isUnderTest = action === undefined || request.effect === action.name;
  if (isUnderTest) return jobCalls.length === 0;
  const hasStatementOfJob = jobCalls.some((call) => call.isStatement && !polls.isPoll(call));
  return firstJobCallIn(events, firstEvent) === undefined && !hasStatementOfJob;
}

/** The action that has succeeded just before the first one that did not. */
export function actionBeforeRefusal({ operations }: History): string | undefined {
  const sent = inOrderOfBeginning(operations).filter(({ began }) => began !== undefined);
  const refusal = sent.findIndex((operation) => !hasSucceeded(operation));
  return refusal > 0 ? sent[refusal - 1]?.name : undefined;
}
