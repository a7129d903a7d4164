/** Explains a violation by the branches of a distributed transaction, which must all commit or all roll back. */

import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import { decidesBranch, firstErrorsIn } from '../../../conformance/harness/events/statements.ts';
import { differingPairsIn, fatesIn, type Split, splitOfXaIn } from '../history/branches.ts';
import type { History } from '../history/history.ts';
import { timeOf } from '../history/time.ts';
import type { FailureContext } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { advise } from './reasons.ts';

export function whyBranchesDiffer(
  failure: FailureContext,
  { events, hasPreparedTransaction }: History,
): Explanation | undefined {
  const { calls, finding } = failure;
  const told = (...steps: readonly (CallEvent | undefined)[]) =>
    calls
      .filter((call) => steps.includes(call))
      .map((call) => `${failure.name(failure.laneOf(call))} ${failure.describe(call)}`)
      .join('; then ');

  const inDoubt = fatesIn(events).findLast(({ outcome }) => outcome === 'in doubt');
  if (inDoubt !== undefined && hasPreparedTransaction) {
    /** A decision that names another branch by mistake is no step of this one. */
    const isRefusedDecision = (call: CallEvent) => decidesBranch(call) && timeOf(call) > timeOf(inDoubt.start);
    const refused = firstErrorsIn(calls).find(isRefusedDecision);
    const seen = told(inDoubt.prepare, refused ?? inDoubt.decision);
    const isMisnamed = refused !== undefined && refused.access?.branch?.id !== inDoubt.start.access?.branch?.id;
    if (refused === undefined) return advise('left/prepared', { seen });
    return { ...advise(isMisnamed ? 'left/misnamed-branch' : 'left/decision-failed', { seen }), culprits: [refused] };
  }
  if (finding.isAtProvider === true) return undefined;

  /** Where the xids do not tell, two branches are taken for one transaction if one part of the program has prepared both. */
  const isOfOneLane = ({ committed, rolledBack }: Split) =>
    failure.laneOf(committed.start) === failure.laneOf(rolledBack.start);
  const split = splitOfXaIn(events) ?? differingPairsIn(events).find(isOfOneLane);
  if (split === undefined) return undefined;
  const { committed, rolledBack } = split;
  const isUnprepared = rolledBack.decision === undefined && rolledBack.prepare === undefined;
  const lastStep = rolledBack.decision ?? rolledBack.prepare ?? rolledBack.writes.at(-1);
  const seen = told(committed.decision, lastStep);
  return advise('branches/split', { seen: isUnprepared ? `${seen}. The other branch was never prepared` : seen });
}
