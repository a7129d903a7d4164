/**
 * Gives `result.ts` the verdict on a *level* of the search, which has all schedules with the same number of faults. Each level is a case of the result, such as
 * `single-faults` or `pairs`. It passes if its schedules were run, got their faults, and could be checked. Whether they violated a rule is the matter of
 * other cases. A run's `blame` says who has caused its lack of a verdict: the `harness`, the program (`target`) or the effects file (`adapter`).
 */

import { scheduleText } from '../../../conformance/harness/search/faults.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import { isAtSqliteTransaction, parsePoint, portExchangeAt } from '../history/points.ts';
import { hasPassed, type RunSummary } from './run.ts';
import { gotAllItsFaults, type ScheduleWithRun } from './tree/tree.ts';
import type { Level } from './tree/tree-search.ts';

/** Why the search ended early; null if it did not. A time budget is the user's choice, so it may leave pairs and triples out. */
export type SearchStopReason = { readonly why: string; readonly isBudget: boolean } | null;

export const notJudged = (why: string): CheckVerdict => ({ verdict: 'could not run', fault: 'limit', why });

/** Whether the run never came to the point of one of its faults, and has neither failed nor met a problem. Such a run shows nothing. */
export const missedScheduledFault = (node: ScheduleWithRun<RunSummary>): boolean =>
  !gotAllItsFaults(node) && hasPassed(node.run);

/**
 * Whether the schedule's only fault is at a statement of the worker that makes no effect that the checker counts. If such a statement does not come again, a
 * timer had sent it, and the program is not taken to differ from run to run.
 */
export const isSingleFaultAtWorkerTimer = (
  { schedule }: ScheduleWithRun<RunSummary>,
  root: RunSummary | undefined,
): boolean => schedule.length === 1 && root?.workerStatements?.includes(schedule[0]?.at ?? '') === true;

/**
 * Whether the schedule's only fault is at a port under the file's `allow`. There timing decides which bytes form one message, so the point may not come again.
 */
export const isSingleFaultAtAllowedPort = ({ schedule }: ScheduleWithRun<RunSummary>): boolean =>
  schedule.length === 1 && portExchangeAt(parsePoint(schedule[0]?.at ?? '').place) !== undefined;

/** Whether the schedule's only fault is at a transaction of SQLite. Transactions have no names, so one that does not come again may be a timer's. */
export const isSingleFaultAtSqlite = ({ schedule }: ScheduleWithRun<RunSummary>): boolean =>
  schedule.length === 1 && isAtSqliteTransaction(schedule[0]?.at ?? '');

/** Whether the schedule needs the virtual clock, which was given up after the schedule had been planned. "Not seen" reports that. */
const lacksClock = ({ schedule, run }: ScheduleWithRun<RunSummary>): boolean =>
  run.whyRealTime !== undefined && schedule.some(({ fault }) => fault === 'time-passes');

export function verdictOnLevel(
  level: Level<RunSummary>,
  root: RunSummary | undefined,
  isReplay: boolean,
  stop: SearchStopReason,
): CheckVerdict {
  const { faults, planned, possible, nodes } = level;
  const unjudged = nodes.find(({ run }) => run.unjudged !== null);
  if (unjudged !== undefined) return verdictOnUnjudged(unjudged);

  /** Every single fault must be run and reached. Of longer schedules, a time budget or a race may leave some out. */
  const mustBeComplete = faults < 2 || isReplay;
  const mayBePartial = !mustBeComplete && stop?.isBudget === true && nodes.length > 0;
  if (nodes.length < planned && !mayBePartial)
    return notJudged(`${nodes.length} of ${planned} schedules were run: ${stop?.why ?? 'the others are in no shard'}`);

  const mayVary = (node: ScheduleWithRun<RunSummary>) =>
    isSingleFaultAtWorkerTimer(node, root) ||
    isSingleFaultAtAllowedPort(node) ||
    isSingleFaultAtSqlite(node) ||
    lacksClock(node);
  const mustBeReached = (node: ScheduleWithRun<RunSummary>) => mustBeComplete && (isReplay || !mayVary(node));
  const unreached = nodes.find((node) => missedScheduledFault(node) && mustBeReached(node));
  if (unreached !== undefined)
    return notJudged(
      `the program never made the call of ${scheduleText(unreached.schedule)}: it has changed, or differs from run to run`,
    );

  return possible > 0 ? { verdict: 'passed' } : verdictOnEmptyLevel(faults, root);
}

/** A search may have no pairs. Without single faults it has tested nothing. */
function verdictOnEmptyLevel(faults: number, root: RunSummary | undefined): CheckVerdict {
  if (faults > 1) return { verdict: 'not applicable', why: 'no schedule with fewer faults could be extended' };
  return notJudged(
    hasPassed(root)
      ? 'the file leaves out every fault that could be injected, or --only does'
      : 'no fault is tried until the program succeeds without faults',
  );
}

/** A program that cannot be run at all is unusable. One that cannot be run under some fault is only not judged. */
function verdictOnUnjudged({ run, schedule }: ScheduleWithRun<RunSummary>): CheckVerdict {
  const isFaultless = schedule.length === 0;
  const fault = run.blame === 'harness' || (run.blame === 'target' && isFaultless) ? run.blame : 'limit';
  const why = isFaultless ? `${run.unjudged}` : `${run.unjudged} (${scheduleText(schedule)})`;
  return { verdict: 'could not run', fault, why };
}
