/**
 * Runs `finality compare`: it judges both drafts, and returns the difference. The claims of the changed draft are checked first, because they matter most and
 * can be printed while the other properties are checked. `remarks` is the result's field for warnings and notes.
 */

import { type OutlineChange, withoutRows } from '../../../model/machine/outline-changes.ts';
import type { UnreachableEventsByMachine } from '../../../model/machine/unreachable.ts';
import { property } from '../../../properties/registry.ts';
import { remarksField } from '../../../properties/results/remarks/index.ts';
import type { ChangedRule, ClaimAnswer, ComparisonResult, RepairsAnswer } from '../../../properties/results/result.ts';
import { BASELINE, CHANGED, isUnderHonestCoordinator } from '../../../properties/results/result.ts';
import { CLAIMS_AS_SEVERE_AS_SPLIT } from '../../../properties/theorems.ts';
import { answerClaims, type ClaimPlan, withFirstBrokenClaimMarked } from '../claims/claims.ts';
import { KnownEvidence } from '../judge/evidence.ts';
import { EditedTransitionCoverage } from '../judge/written-transitions.ts';
import { affectedClauses } from './affected-clauses.ts';
import { brokenFurtherClaims, differenceOf, lostProofsOf } from './difference.ts';
import { type ComparedEvidence, type DraftJudgment, judgeDraft, type PropertyPlan } from './judgment.ts';
import type { ComparisonOptions, Pair } from './options.ts';
import { comparisonRemarks, PROOFS_NOT_COMPARED } from './remarks.ts';

/** `composite-plan.ts` and `family-plan.ts` make the plan for each kind of model. */
export interface ComparisonPlan {
  readonly about: Pick<ComparisonResult, 'drafts' | 'children'>;
  /** A change under which nothing commits keeps the claims vacuously, so this is asked first. Only composites have it. */
  preventsEveryCommit?(): Promise<boolean>;
  /** Present if the engine has no tables, in which the transitions of the change could be tracked. */
  readonly written?: EditedTransitionCoverage | undefined;
  readonly claims: ClaimPlan;
  /** Whether atomicity depends on our repairs of the specification. Only composites have it. */
  repairs?(claims: readonly ClaimAnswer[], neverTaken: readonly string[]): Promise<RepairsAnswer | undefined>;
  readonly properties: PropertyPlan;
}

/** What the changed draft does differently from the baseline, as read from the two definitions. */
export interface DraftChange {
  readonly transitions: readonly OutlineChange[];
  readonly rules: readonly ChangedRule[];
  /** The handlers that the changed draft declares never to be triggered. */
  readonly unreachable?: UnreachableEventsByMachine | undefined;
}

/** A changed transition lists its rows in the machine's transition table, which a result does not need. */
const forResult = (transitions: readonly OutlineChange[]) => transitions.map(withoutRows);

/** After an interruption, the result has the answers on the claims. */
export async function compareDrafts(
  plan: ComparisonPlan,
  change: DraftChange,
  options: ComparisonOptions,
): Promise<ComparisonResult> {
  const known: Pair<ComparedEvidence> = [new KnownEvidence(), new KnownEvidence()];
  const answered = await judgeClaims(plan, change, known, options);
  options.onClaims?.(answered);

  const judgments = await judgeBoth(plan.properties, answered.claims, known, options);
  const isComplete = !options.stop();
  const broken = answered.claims.filter((claim) => isUnderHonestCoordinator(claim) && claim.verdict === 'broken');
  const difference = isComplete
    ? differenceOf(judgments, plan.properties.properties)
    : { ...differenceOf(judgments, idsOf(broken)), settings: [] };

  const further = brokenFurtherClaims(difference).filter((each) => !idsOf(answered.claims).includes(each.property));
  const hasRun = answered.claims.some(({ isRunShown }) => isRunShown);
  const hasProofs = plan.properties.provableOf !== undefined;
  const result = {
    ...answered,
    ...difference,
    claims: [
      ...answered.claims,
      ...(hasRun ? further : withFirstBrokenClaimMarked(further, CLAIMS_AS_SEVERE_AS_SPLIT)),
    ],
    transitions: forResult(change.transitions),
    changedRules: change.rules,
    ...(isComplete && hasProofs && options.comparesProofs && { lostProofs: lostProofsOf(judgments, answered.claims) }),
  };
  const skipsProofs = hasProofs && !options.comparesProofs;
  const remarks = [...comparisonRemarks(result, options), ...(skipsProofs ? [PROOFS_NOT_COMPARED] : [])];
  return { ...result, affectedClauses: affectedClauses(result), ...remarksField(remarks) };
}

const idsOf = (claims: readonly ClaimAnswer[]): readonly string[] => claims.map((claim) => claim.property);

async function judgeClaims(
  plan: ComparisonPlan,
  change: DraftChange,
  known: Pair<ComparedEvidence>,
  options: ComparisonOptions,
) {
  const preventsEveryCommit = (await plan.preventsEveryCommit?.()) === true;
  if (preventsEveryCommit) options.onNoCommit?.();

  const written = plan.written ?? new EditedTransitionCoverage(change.transitions, change.unreachable);
  const theorems = [...plan.claims.theorems, ...((await plan.claims.furtherTheorems?.()) ?? [])];
  const answers = await answerClaims({ ...plan.claims, theorems }, options, written, known);
  const claims = withFirstBrokenClaimMarked(answers, theorems);
  // The searches end early once every claim of safety is broken, and then show nothing about what can be reached.
  const isSomeClaimUnbroken =
    !options.stop() &&
    claims.some(
      (claim) =>
        isUnderHonestCoordinator(claim) &&
        !claim.isOwn &&
        claim.verdict !== 'broken' &&
        property(claim.property).kind === 'safety',
    );
  const repairs = await plan.repairs?.(claims, written.untakenNames);
  return {
    ...plan.about,
    claims,
    neverTaken: isSomeClaimUnbroken ? forResult(written.untaken) : [],
    ...(repairs && { repairs }),
    ...(preventsEveryCommit && { preventsEveryCommit }),
  };
}

/** Proofs are costly, so the baseline is tried only on the properties that the changed draft has no proof of. */
async function judgeBoth(
  plan: PropertyPlan,
  claims: readonly ClaimAnswer[],
  known: Pair<ComparedEvidence>,
  options: ComparisonOptions,
): Promise<Pair<DraftJudgment>> {
  const isOther = (id: string): boolean => !idsOf(claims).includes(id);
  const isOtherAndClaimed = (id: string): boolean => isOther(id) && plan.isClaimed(CHANGED, id);
  // A broken claim fails the comparison, so the searches that only guard a pass are left out.
  const hasFailed = claims.some((claim) => claim.required && claim.verdict === 'broken' && claim.inBaseline !== true);
  const changed = await judgeDraft(
    CHANGED,
    plan,
    {
      proves: isOther,
      isAnswered: (id) => claims.some((claim) => claim.isOwn && claim.property === id),
      refutes: isOtherAndClaimed,
      searchesOpen: (id) => !hasFailed && isOtherAndClaimed(id),
      repeatsSurveys: options.comparesProofs && !claims.some((claim) => claim.required && claim.verdict === 'broken'),
    },
    known[CHANGED],
    options,
  );
  const refutes = (id: string): boolean => changed.properties.get(id)?.isRefuted === true;
  const proves = (id: string): boolean =>
    isOther(id) && (refutes(id) || changed.properties.get(id)?.whyNoProof !== undefined);
  const effort = { proves, refutes, searchesOpen: refutes, repeatsSurveys: false };
  return [await judgeDraft(BASELINE, plan, effort, known[BASELINE], options), changed];
}
