/**
 * A file may say nothing of what a job does, so that the checker never misses it. To wait for such a job after every request would
 * do harm: if none comes, holds expire meanwhile, and the wait is taken for the interval of the worker's polls.
 */
import { isQueued, latestRequestIn } from '../check/queued-jobs.ts';
import { callsIn } from '../history/events.ts';
import { type History, hasSucceeded } from '../history/history.ts';
import { isJobCall } from '../history/jobs.ts';
import type { RunParts } from './run-parts.ts';

/** Whether a later action is refused until the job of the latest request is done. */
export function isJobNeededNext({ action, awaitedActions }: RunParts, history: History): boolean {
  const effect = latestRequestIn(history)?.effect;
  return effect !== action?.name && awaitedActions.some((name) => name === effect);
}

/**
 * Whether the action under test has queued a job that the worker has not shown yet. No request follows it in the run without
 * faults, so only a hold of its own could suffer from the wait.
 */
export function isJobOfTestedActionToCome({ action, events }: RunParts, history: History): boolean {
  const request = latestRequestIn(history);
  if (action === undefined || request?.effect !== action.name || !isQueued(history)) return false;
  const makesHold = [...action.claims.values()].includes('held');
  const laterCalls = callsIn(events.slice(events.indexOf(request)));
  const hasCalledProvider = laterCalls.some((call) => isJobCall(call) && call.isStatement !== true);
  return !makesHold && !hasCalledProvider;
}

/** The action that has succeeded just before the first one that did not. */
export function actionBeforeRefusal({ operations }: History): string | undefined {
  const sent = operations
    .filter(({ began }) => began !== undefined)
    .toSorted((a, b) => (a.began ?? 0) - (b.began ?? 0));
  const refusal = sent.findIndex((operation) => !hasSucceeded(operation));
  return refusal > 0 ? sent[refusal - 1]?.name : undefined;
}
