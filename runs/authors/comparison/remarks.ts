/**
 * Makes the warnings and notes (`Remark`s) of a comparison: lost proofs, broken properties that the draft does not claim, and changed transitions that never
 * ran. The first argument of `remark` is the id by which a user accepts the warning, so it must not change.
 */

import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { lostProofRemark } from '../../../properties/results/remarks/of-models.ts';
import {
  BASELINE,
  CHANGED,
  type ClaimAnswer,
  type ComparisonResult,
  isUnderHonestCoordinator,
  type LostProof,
} from '../../../properties/results/result.ts';
import { isBrokenByDishonestCoordinator, isWorseInChangedDraft } from '../../../reports/comparison-checks.ts';
import { NO_COMMIT_NOTE, neverTakenText } from '../../../reports/text/change-notes.ts';
import { DISHONEST_COORDINATOR } from '../../../reports/text/claims.ts';
import type { ComparisonOptions } from './options.ts';

const about = (property: string) => ({ subject: property, rules: [property] });

/** A claim that both drafts break is no fault of the change, but it has no proof either. */
function missingProofOf(claim: ClaimAnswer, { drafts, properties }: ComparisonResult): readonly Remark[] {
  const { claim: name, property, verdict, lostProof } = claim;
  const isHonest = isUnderHonestCoordinator(claim);
  const failsComparison = isHonest
    ? properties.some((each) => each.property === property && isWorseInChangedDraft(each))
    : isBrokenByDishonestCoordinator(claim);
  const why = verdict === 'broken' ? `it is broken, as it is in ${drafts[BASELINE]}` : lostProof;
  if (why === undefined || failsComparison) return [];
  const subject = isHonest ? property : DISHONEST_COORDINATOR;
  return [remark('lost-proof', `${name} (${property}) has no proof; ${why}`, { subject, rules: [property] })];
}

/** An obstacle that blocks more proofs than this gets one warning for all of them. */
const MOST_WARNINGS_OF_OBSTACLE = 3;

function lostProofRemarks(lost: readonly LostProof[], baseline: string): readonly Remark[] {
  return [...Map.groupBy(lost, ({ why }) => why)].flatMap(([why, group]) => {
    const rules = group.map(({ property }) => property);
    if (rules.length <= MOST_WARNINGS_OF_OBSTACLE) return rules.map((id) => lostProofRemark(id, baseline, why));
    const text = `${rules.join(', ')} are proved of ${baseline}, and the change has lost those proofs; ${why}`;
    return [remark('lost-proof', text, { subject: 'other-rules', rules })];
  });
}

export function comparisonRemarks(
  result: ComparisonResult,
  { hasChosenFaults = false, isGivenUp = () => false }: Pick<ComparisonOptions, 'hasChosenFaults' | 'isGivenUp'>,
): readonly Remark[] {
  const { drafts, properties, claims = [], neverTaken = [], lostProofs = [] } = result;
  const lostOthers = lostProofs.filter(
    ({ property }) =>
      !isGivenUp(property) && !claims.some((claim) => claim.property === property && claim.lostProof !== undefined),
  );
  const unclaimed = properties.filter(({ change, verdicts }) => change === 'broken' && !verdicts[CHANGED].claimed);
  return [
    ...(result.preventsEveryCommit === true ? [remark('no-commit', NO_COMMIT_NOTE)] : []),
    ...claims.filter(({ required }) => required).flatMap((claim) => missingProofOf(claim, result)),
    ...lostProofRemarks(lostOthers, drafts[BASELINE]),
    ...unclaimed
      .filter(({ property }) => !isGivenUp(property))
      .map(({ property }) =>
        remark(
          'violated-unclaimed',
          `the change breaks ${property}, which does not count, because a switch of the draft drops an assumption of ${property}`,
          about(property),
        ),
      ),
    // Under `--allow`, the user has left out faults that may reach the transition.
    ...neverTaken.map((each) => remark(hasChosenFaults ? 'needs-more-faults' : 'never-ran', neverTakenText(each))),
  ];
}

export const PROOFS_NOT_COMPARED: Remark = remark(
  'proofs-not-compared',
  'whether the other rules keep their proofs: leave out --max-states, or raise it to its default',
);
