/**
 * The last stage of a comparison finds the properties that can be proved of the baseline, but not of the changed draft.
 * Such a property may still pass every search, and fail only with more children or more faults than a search has.
 */

import {
  BASELINE,
  CHANGED,
  type ComparedProperty,
  type ComparisonResult,
  type LostProof,
  type Side,
} from '../../../properties/results/result.ts';
import type { Provable } from '../../../sims/prover/proving.ts';
import { proofsOf } from '../claims/answers.ts';
import type { ComparisonOptions, Pair } from './options.ts';

const idsOf = (rows: readonly { readonly property: string }[]): readonly string[] =>
  rows.map(({ property }) => property);

const isViolatedIn = (side: Side, { verdicts }: ComparedProperty): boolean => verdicts[side].verdict === 'violated';

/** Proofs are costly. So the baseline is tried only on the properties that the changed draft has no proof of. */
export async function lostProofsOf(
  { properties, claims = [] }: ComparisonResult,
  [baseline, changed]: Pair<Provable>,
  options: ComparisonOptions,
): Promise<readonly LostProof[]> {
  const isProvedAsClaim = ({ property }: ComparedProperty): boolean =>
    claims.some((claim) => claim.property === property && claim.verdict === 'proved');
  const candidates = properties.filter((each) => !isViolatedIn(BASELINE, each) && !isProvedAsClaim(each));
  const violated = candidates.filter((each) => isViolatedIn(CHANGED, each));
  const unviolated = candidates.filter((each) => !isViolatedIn(CHANGED, each));
  const attempts = await proofsOf(changed, idsOf(unviolated), options);
  const unproved = [
    ...violated.map(({ property }) => ({ property, why: 'it is violated' })),
    ...attempts
      .filter(({ verdict }) => verdict === 'not proved' || verdict === 'not claimed')
      .map(({ property, remark, view: stateThatFailsProof }) => ({
        property,
        why: [remark, stateThatFailsProof].filter((each) => each !== null).join(': '),
      })),
  ];
  const inBaseline = await proofsOf(baseline, idsOf(unproved), options);
  return inBaseline.flatMap(({ property, verdict }) =>
    verdict === 'proved' ? unproved.filter((each) => each.property === property) : [],
  );
}
