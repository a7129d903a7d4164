/**
 * The last stage of a comparison finds the properties that can be proved of the baseline, but not of the changed draft.
 * Such a property has passed every search so far, and may fail with other children or more faults. So the prover's own
 * searches for a counterexample follow.
 */

import type { PropertyId } from '../../../properties/property.ts';
import {
  BASELINE,
  CHANGED,
  type ComparedProperty,
  type ComparisonResult,
  isUnderHonestCoordinator,
  type LostProof,
  type Side,
} from '../../../properties/results/result.ts';
import type { Provable } from '../../../sims/prover/provable.ts';
import { isAttempted } from '../../../sims/prover/provable.ts';
import { propertyOf } from '../../../sims/run/failures/summary.ts';
import { type ClaimSearch, type ComparedViolation, checkOfSearches, type Violation } from '../claims/search.ts';
import { judgeBy } from '../judge/judge.ts';
import { proofCheck } from '../judge/proof-checks.ts';
import type { ComparisonOptions, Pair } from './options.ts';

const VIOLATED = 'it is violated';

const idsOf = (rows: readonly { readonly property: string }[]): readonly string[] =>
  rows.map(({ property }) => property);

const isViolatedIn = (side: Side, { verdicts }: ComparedProperty): boolean => verdicts[side].verdict === 'violated';

/** Proofs are costly. So the baseline is tried only on the properties that the changed draft has no proof of. */
export async function lostProofsOf(
  { properties, claims = [] }: ComparisonResult,
  [baseline, changed]: Pair<Provable>,
  options: ComparisonOptions,
): Promise<readonly LostProof[]> {
  const honestClaims = claims.filter(isUnderHonestCoordinator);
  const ofClaims = honestClaims.flatMap(({ property, lostProof }) =>
    lostProof === undefined ? [] : [{ property, why: lostProof }],
  );
  const settled = idsOf([...honestClaims.filter(({ verdict }) => verdict === 'proved'), ...ofClaims]);
  // The prover does not know the properties that a draft's file adds.
  const builtIn = properties.filter((each) => changed.system.properties.some(({ id }) => id === each.property));
  const candidates = builtIn.filter((each) => !isViolatedIn(BASELINE, each) && !settled.includes(each.property));
  const violated = candidates.filter((each) => isViolatedIn(CHANGED, each));
  const unviolated = candidates.filter((each) => !isViolatedIn(CHANGED, each));
  const proofOf = (draft: Provable, ids: readonly string[]) =>
    judgeBy(
      draft,
      proofCheck((given: Provable) => given),
      ids,
      options,
    );
  const { answers } = await proofOf(changed, idsOf(unviolated));
  const unproved = [
    ...violated.map(({ property }) => ({ property, why: VIOLATED })),
    ...answers.flatMap((answer) => {
      const { property } = answer.question;
      if (answer.verdict === 'undecided' && answer.why === 'no proof') return [{ property, why: answer.detail }];
      // The prover is not given a property that the changed draft does not claim.
      const whyUnclaimed = isAttempted(changed, property)
        ? null
        : changed.unclaimed(propertyOf(changed.system, property as PropertyId));
      return whyUnclaimed === null ? [] : [{ property, why: whyUnclaimed }];
    }),
  ];
  const inBaseline = await proofOf(baseline, idsOf(unproved));
  const ofOtherRules = unproved.filter(({ property }) => inBaseline.answerOn(property)?.verdict === 'proved');
  return [...ofClaims, ...ofOtherRules];
}

/** Each lost proof for which one of the searches finds a counterexample becomes a broken property. The claims have had such searches. */
export async function withRefutations(
  result: ComparisonResult,
  searches: readonly ClaimSearch[],
  options: ComparisonOptions,
): Promise<ComparisonResult> {
  const claimIds = idsOf(result.claims ?? []);
  const isOpen = (each: ComparedProperty): boolean =>
    idsOf(result.lostProofs ?? []).includes(each.property) &&
    !claimIds.includes(each.property) &&
    each.verdicts[CHANGED].claimed &&
    !isViolatedIn(CHANGED, each);
  const show = (search: string): void => options.show?.(`Looking for a run that explains a lost proof (${search})`);
  const { answers } = await judgeBy<Side, ComparedViolation>(
    CHANGED,
    checkOfSearches('extra search', searches, show),
    idsOf(result.properties.filter(isOpen)),
    options,
  );
  return answers
    .flatMap((answer) => (answer.verdict === 'broken' ? [answer.counterexample] : []))
    .reduce(withViolation, result);
}

/** The baseline has a proof of the property, so the change has broken it. */
function withViolation(result: ComparisonResult, { steps, run }: Violation): ComparisonResult {
  const { property } = run;
  const violated = { verdict: 'violated', claimed: true, steps, upTo: null, runs: null } as const;
  return {
    ...result,
    properties: result.properties.map((each) =>
      each.property === property ? { property, verdicts: [each.verdicts[BASELINE], violated], change: 'broken' } : each,
    ),
    schedules: [...result.schedules, run],
    lostProofs: (result.lostProofs ?? []).map((each) =>
      each.property === property ? { property, why: VIOLATED } : each,
    ),
  };
}
