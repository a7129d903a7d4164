/** The case for each level of a search, such as `single-faults`: whether all its schedules were played and judged. */
import type { CheckVerdict } from '../../../../properties/results/verdict.ts';
import { scheduleText } from '../../../search/faults.ts';
import { isReached, type Node } from '../../../search/tree.ts';
import type { Level } from '../../../search/tree-search.ts';
import type { Run } from './run.ts';

/** Why the search ended before its plan. After a time budget, what was played counts as all that was asked for. */
export type Stop = { readonly why: string; readonly isBudget: boolean } | null;

export const notJudged = (why: string): CheckVerdict => ({ verdict: 'could not run', fault: 'limit', why });

/** A fault of its schedule never came up, and nothing else has given the run a result. */
export const isUnreached = (node: Node<Run>): boolean =>
  !isReached(node) && node.run.broken.length === 0 && node.run.unjudged === null;

/** Its fault is at a statement of the worker that makes no counted effect. If that does not come again, a timer had sent it. */
export const isOfWorkerTimer = ({ schedule }: Node<Run>, root: Run | undefined): boolean =>
  schedule.length === 1 && root?.workerStatements?.includes(schedule[0]?.at ?? '') === true;

export function verdictOnLevel(level: Level<Run>, root: Run | undefined, isReplay: boolean, stop: Stop): CheckVerdict {
  const { faults, planned, possible, nodes } = level;
  const unjudged = nodes.find(({ run }) => run.unjudged !== null);
  if (unjudged !== undefined) return verdictOnUnjudged(unjudged);

  /** Every single fault must be played and reached. Of longer schedules, a time budget or a race may leave some out. */
  const mustBeComplete = faults < 2 || isReplay;
  const mayBePartial = !mustBeComplete && stop?.isBudget === true && nodes.length > 0;
  if (nodes.length < planned && !mayBePartial)
    return notJudged(`${nodes.length} of ${planned} schedules were run: ${stop?.why ?? 'the others are in no shard'}`);
  const unreached = mustBeComplete
    ? nodes.find((node) => isUnreached(node) && (isReplay || !isOfWorkerTimer(node, root)))
    : undefined;
  if (unreached !== undefined)
    return notJudged(
      `the program never made the call of ${scheduleText(unreached.schedule)}: it has changed, or differs from run to run`,
    );

  if (possible > 0) return { verdict: 'passed' };
  if (faults > 1) return { verdict: 'not applicable', why: 'no schedule with fewer faults could be extended' };
  const worksWithoutFaults = root?.broken.length === 0 && root.unjudged === null;
  return notJudged(
    worksWithoutFaults
      ? 'the file leaves out every fault that could be injected, or --only does'
      : 'no fault is tried until the program succeeds without faults',
  );
}

/** A program that cannot be run at all is unusable. One that cannot be run under some fault is only not judged. */
function verdictOnUnjudged({ run, schedule }: Node<Run>): CheckVerdict {
  const isFaultless = schedule.length === 0;
  const fault = run.blame === 'harness' || (run.blame === 'target' && isFaultless) ? run.blame : 'limit';
  const why = isFaultless ? `${run.unjudged}` : `${run.unjudged} (${scheduleText(schedule)})`;
  return { verdict: 'could not run', fault, why };
}
