/**
 * Explains a violation by the branches of a distributed (XA) transaction, which must all commit or all roll back. `explanation.ts` tries this before any other
 * pattern. It finds a branch that was prepared and left in doubt, or two branches of which one committed and one rolled back. `branchAttemptsIn` gives each
 * branch with its statements and its outcome.
 */

import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import {
  type BranchAttempt,
  branchAttemptsIn,
  differingPairsIn,
  type Split,
  splitOfXaIn,
} from '../history/branches.ts';
import type { RunHistory } from '../history/history.ts';
import { decidesBranch, firstErrorsIn } from '../history/statements.ts';
import { timeOf } from '../history/time.ts';
import type { FailureContext } from './failure-context.ts';
import type { Explanation } from './finding.ts';
import { advise } from './reasons.ts';

export function whyBranchesDiffer(
  failure: FailureContext,
  { events, hasPreparedTransaction }: RunHistory,
): Explanation | undefined {
  const { calls, finding } = failure;
  const describeSteps = (...steps: readonly (CallEvent | undefined)[]) =>
    calls
      .filter((call) => steps.includes(call))
      .map((call) => `${failure.name(failure.originOf(call))} ${failure.describe(call)}`)
      .join('; then ');

  const attempts = branchAttemptsIn(events);
  const inDoubt = attempts.findLast(({ outcome }) => outcome === 'in doubt');
  if (inDoubt !== undefined && hasPreparedTransaction) {
    const refused = refusedDecisionOf(inDoubt, attempts, calls);
    const seen = describeSteps(inDoubt.prepare, refused ?? inDoubt.decision);
    const isMisnamed = refused !== undefined && !namesBranch(refused, inDoubt);
    if (refused === undefined) return advise('left/prepared', { seen });
    return { ...advise(isMisnamed ? 'left/misnamed-branch' : 'left/decision-failed', { seen }), culprits: [refused] };
  }
  if (finding.isAtProvider === true) return undefined;

  /** Where the transaction ids (xids) do not tell, two branches are taken for one transaction if both have the same origin in the program. */
  const isOfOneOrigin = ({ committed, rolledBack }: Split) =>
    failure.originOf(committed.start) === failure.originOf(rolledBack.start);
  const split = splitOfXaIn(events) ?? differingPairsIn(events).find(isOfOneOrigin);
  if (split === undefined) return undefined;
  const { committed, rolledBack } = split;
  const isUnprepared = rolledBack.decision === undefined && rolledBack.prepare === undefined;
  const lastStep = rolledBack.decision ?? rolledBack.prepare ?? rolledBack.writes.at(-1);
  const seen = describeSteps(committed.decision, lastStep);
  return advise('branches/split', { seen: isUnprepared ? `${seen}. The other branch was never prepared` : seen });
}

const namesBranch = ({ access }: CallEvent, { start }: BranchAttempt): boolean =>
  access?.branch?.id === start.access?.branch?.id;

/**
 * Returns the commit or rollback that was meant for this branch, and got an error. It has the name of the branch, or else it goes to the same store with a name
 * that no branch has yet. A recovery that decides another branch once more gets an error too, which is no mistake.
 */
function refusedDecisionOf(
  attempt: BranchAttempt,
  all: readonly BranchAttempt[],
  calls: readonly CallEvent[],
): CallEvent | undefined {
  const decisions = calls.filter((call) => decidesBranch(call) && timeOf(call) > timeOf(attempt.start));
  const own = decisions.filter((call) => namesBranch(call, attempt));
  const namesEarlierBranch = (call: CallEvent) =>
    all.some((each) => timeOf(each.start) < timeOf(call) && namesBranch(call, each));
  const misnamed = decisions.filter((call) => call.to === attempt.start.to && !namesEarlierBranch(call));
  return firstErrorsIn(own)[0] ?? firstErrorsIn(misnamed)[0];
}
