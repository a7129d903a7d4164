/** The remarks of a comparison: what it has seen of the changed draft, and what does not set its exit code. */

import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { BASELINE, CHANGED, type ComparisonResult } from '../../../properties/results/result.ts';
import { neverTakenText, withoutObviousLosses } from '../../../reports/text/change-notes.ts';
import type { ComparisonOptions } from './options.ts';

const about = (property: string) => ({ subject: property, rules: [property] });

export function comparisonRemarks(
  result: ComparisonResult,
  { allowed, isGivenUp = () => false }: Pick<ComparisonOptions, 'allowed' | 'isGivenUp'>,
): readonly Remark[] {
  const { drafts, properties, neverTaken = [] } = result;
  const { lostProofs = [] } = withoutObviousLosses(result);
  const unclaimed = properties.filter(({ change, verdicts }) => change === 'broken' && !verdicts[CHANGED].claimed);
  return [
    ...lostProofs
      .filter(({ property }) => !isGivenUp(property))
      .map(({ property, why }) =>
        remark(
          'lost-proof',
          `${property} is proved of ${drafts[BASELINE]}, and the change has lost that proof: ${why}`,
          about(property),
        ),
      ),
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
    ...neverTaken.map((each) =>
      remark(allowed === undefined ? 'never-ran' : 'needs-more-faults', neverTakenText(each)),
    ),
  ];
}

export const PROOFS_NOT_COMPARED: Remark = remark(
  'proofs-not-compared',
  'whether the other rules keep their proofs: leave out --max-states, or raise it to its default',
);
