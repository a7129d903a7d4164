/** Explains a violation by the branches of a distributed transaction, which must all commit or all roll back. */
import { differingPairsIn, fatesIn, type Split, splitOfXaIn } from '../history/branches.ts';
import type { CallEvent } from '../history/events.ts';
import type { History } from '../history/history.ts';
import type { FailureContext } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { advise } from './reasons.ts';

export function whyBranchesDiffer(
  failure: FailureContext,
  { hasPreparedTransaction }: History,
): Explanation | undefined {
  const { events, calls, finding } = failure;
  const told = (...steps: readonly (CallEvent | undefined)[]) =>
    calls
      .filter((call) => steps.includes(call))
      .map((call) => `${failure.name(failure.laneOf(call))} ${failure.describe(call)}`)
      .join('; then ');

  const inDoubt = fatesIn(events).findLast(({ end }) => end === undefined);
  if (inDoubt !== undefined && hasPreparedTransaction)
    return advise('left/prepared', { seen: told(inDoubt.prepare, inDoubt.lastTry) });
  if (finding.isAtProvider === true) return undefined;

  /** Where the xids do not tell, two branches are taken for one transaction if one part of the program has prepared both. */
  const isOfOneLane = ({ committed, rolledBack }: Split) =>
    failure.laneOf(committed.prepare) === failure.laneOf(rolledBack.prepare);
  const split = splitOfXaIn(events) ?? differingPairsIn(events).find(isOfOneLane);
  return split && advise('branches/split', { seen: told(split.committed.end, split.rolledBack.end) });
}
