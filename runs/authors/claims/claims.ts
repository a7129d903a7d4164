/**
 * Answers the claims of `finality compare`. The judge checks each claim on the changed draft. If that draft breaks a claim, the same search is made on the
 * baseline. A claim that is neither proved nor broken has lost its proof.
 *
 * A check `takes` the claims that it is to examine, by their status so far: `open`, `proved`, `unproved` (the proof has failed), `cut off` (a search has met
 * its limit) or `broken`.
 */

import type { PropertyId } from '../../../properties/property.ts';
import {
  BASELINE,
  CHANGED,
  type ClaimAnswer,
  type ComparedSide,
  isUnderHonestCoordinator,
} from '../../../properties/results/result.ts';
import type { Theorem } from '../../../properties/theorems.ts';
import type { ProverInput } from '../../../sims/prover/provable.ts';
import type { ComparedEvidence } from '../comparison/judgment.ts';
import type { ComparisonOptions, Pair } from '../comparison/options.ts';
import { judge } from '../judge/judge.ts';
import type { JudgeAnswer, Question, QuestionStatus } from '../judge/plan.ts';
import { proofCheck } from '../judge/proof-checks.ts';
import type { EditedTransitionCoverage } from '../judge/written-transitions.ts';
import { type ClaimSearch, type ComparedViolation, type ComparisonCheck, checkOfSearches } from './search.ts';

export interface ClaimPlan {
  readonly theorems: readonly Theorem[];
  /** Claims that have a line only if they are broken, and that a quick check has already seen broken. */
  furtherTheorems?(): Promise<readonly Theorem[]>;
  readonly checks: readonly ComparisonCheck[];
  /** Whether a slow check is left out once the change has broken this property, since the author has to repair that first. */
  isLeftOutAfter?(broken: string, check: ComparisonCheck): boolean;
  /** What the first searches cover of a claim, in words. */
  bounds(claim: Question): string;
  /** Why the changed draft need not keep a claim. */
  excuse?(claim: Question): string | undefined;
  /** Why no proof of a claim can be attempted. */
  whyNoProof?(claim: Question): string | undefined;
  /** Why a claim cannot pass, whatever the searches find. */
  doubt?(claim: Question): string | undefined;
  /** If the baseline survives the search that has broken this claim, these searches are tried on the baseline too. */
  searchesOfBaseline?(claim: Question): readonly ClaimSearch[];
}

type ClaimJudged = JudgeAnswer<ComparedSide, ComparedViolation>;

/** Makes the checks for the claims about one kind of coordinator. */
export class ClaimChecks {
  private readonly coordinator: Question['coordinator'];
  private readonly show: ComparisonOptions['show'];

  private readonly showSearch = (name: string): void => this.show?.(`Checking the claims (${name})`);

  constructor({ show }: Pick<ComparisonOptions, 'show'>, coordinator?: 'dishonest') {
    this.coordinator = coordinator;
    this.show = show;
  }

  /** A claim passes only if each of these searches ends. */
  first(searches: readonly ClaimSearch[], scope: (property: string) => string): readonly ComparisonCheck[] {
    return searches.map((search) => ({
      ...checkOfSearches('search', [search], this.showSearch),
      scope,
      takes: this.taking(['open', 'cut off'], [search]),
    }));
  }

  /** Makes the check for a proof. It takes the claims whose status is among `statuses`. Pass `['proved']` to prove them again under more faults. */
  proof(
    provableOf: (side: ComparedSide) => Pick<ProverInput, 'settings' | 'beyond'>,
    scope: string,
    statuses: readonly QuestionStatus[] = ['open', 'cut off'],
  ): ComparisonCheck {
    const { role, run } = proofCheck<ComparedSide, ComparedViolation>(provableOf);
    return {
      role,
      scope: () => scope,
      takes: this.taking(statuses),
      run: (...given) => {
        this.show?.('Proving the claims');
        return run(...given);
      },
    };
  }

  /** These searches take the place of a proof. They need not end, and the line of a claim says whether they did. */
  larger(searches: readonly ClaimSearch[], covers: string): ComparisonCheck {
    return {
      ...checkOfSearches('extra search', searches, this.showSearch),
      scope: () => `with ${covers}`,
      takes: this.taking(['open', 'unproved', 'cut off'], searches),
    };
  }

  private taking(statuses: readonly QuestionStatus[], searches?: readonly ClaimSearch[]): ComparisonCheck['takes'] {
    return ({ property, coordinator }, status) =>
      coordinator === this.coordinator &&
      statuses.includes(status) &&
      (searches?.some((search) => search.checks(property as PropertyId)) ?? true);
  }
}

/**
 * Gives every claim of the plan one answer, even after an interruption. `written` tracks which transitions of the draft's file were taken. `known` collects
 * the evidence on both drafts for later plans.
 */
export async function answerClaims(
  plan: ClaimPlan,
  options: ComparisonOptions,
  written?: EditedTransitionCoverage,
  known?: Pair<ComparedEvidence>,
): Promise<readonly ClaimAnswer[]> {
  const claims: ClaimAnswer[] = [];
  const reportAnswer = (claim: ClaimAnswer): void => {
    if (claims.some((each) => each.claim === claim.claim)) return;
    claims.push(claim);
    options.onAnswer?.(claim);
    impliedBy(claim, plan.theorems).forEach(reportAnswer);
  };
  async function onAnswers(answers: readonly ClaimJudged[]): Promise<void> {
    const brokenToo = await brokenInBaseline(answers, plan, options, known?.[BASELINE]);
    for (const answer of answers) {
      const { name: claim, statement, property, coordinator, isOwn } = answer.question as Theorem;
      const excuse = plan.excuse?.(answer.question);
      // The baseline had no proof of an own property that the change could have lost.
      const lostProof = isOwn ? undefined : lostProofOf(answer, plan);
      reportAnswer({
        claim,
        statement,
        property,
        ...(coordinator && { coordinator }),
        ...(isOwn && { isOwn }),
        required: excuse === undefined,
        ...findingOf(answer, plan),
        ...(answer.verdict === 'broken' && { inBaseline: brokenToo.includes(answer.question) }),
        ...(lostProof && { verdict: 'passed', required: excuse === undefined, lostProof }),
        ...(excuse && { excuse }),
      });
    }
  }
  const { theorems: questions, checks, doubt } = plan;
  const mayLeaveUntaken = () => options.hasChosenFaults === true || options.acceptsUntaken === true;
  const failed = (): readonly ClaimAnswer[] =>
    claims.filter(({ verdict, required, inBaseline }) => verdict === 'broken' && required && inBaseline !== true);
  await judge(
    CHANGED,
    {
      questions,
      checks,
      doubtAbout: (claim) => doubt?.(claim),
      written,
      mayLeaveUntaken,
      leavesOut: (check) => failed().some(({ property }) => plan.isLeftOutAfter?.(property, check)),
      onAnswers,
    },
    options,
    known?.[CHANGED],
  );
  return claims;
}

/**
 * Returns why a claim has no proof, if the claim rests on searches alone. Searches have few children, so a claim that never comes up in them needs a proof
 * too.
 */
function lostProofOf(answer: ClaimJudged, plan: ClaimPlan): string | undefined {
  const restsOnSearches =
    answer.verdict === 'passed' || (answer.verdict === 'undecided' && answer.why === 'never comes up');
  if (!restsOnSearches) return undefined;
  const why = answer.failedProof?.obstacle ?? plan.whyNoProof?.(answer.question);
  const isProofInVain = answer.verdict === 'passed' && plan.excuse?.(answer.question) === undefined;
  return why ?? (isProofInVain ? 'it never comes up under the faults of the proof' : undefined);
}

function findingOf(
  answer: ClaimJudged,
  plan: ClaimPlan,
): Pick<ClaimAnswer, 'verdict' | 'detail'> & Partial<ClaimAnswer> {
  const { verdict } = answer;
  switch (answer.verdict) {
    case 'proved':
      return { verdict, detail: answer.scope };
    case 'passed': {
      const tooLarge = answer.tooLarge.map((scope) => scope.replace(/^with /, '')).join('; ');
      const ending = tooLarge === '' ? '' : `. Too large to search to the end within --max-states: ${tooLarge}`;
      return { verdict, detail: `${answer.scopes.join('; ')}${ending}` };
    }
    case 'broken': {
      const { steps, run, why = '' } = answer.counterexample;
      return { verdict, detail: run?.setting ?? why, ...(steps !== null && { steps }), ...(run && { run }) };
    }
    case 'undecided':
      if (answer.why === 'interruption') return { verdict, detail: 'the comparison was interrupted' };
      if (answer.why !== 'never comes up') return { verdict, detail: answer.detail };
      return { verdict, detail: `it never comes up ${plan.bounds(answer.question)}`, required: false };
  }
}

/** A dishonest coordinator may act like an honest one, so it breaks whatever that one breaks. The violation counts once. */
function impliedBy(
  { property, coordinator, verdict, inBaseline, excuse }: ClaimAnswer,
  theorems: readonly Theorem[],
): readonly ClaimAnswer[] {
  if (verdict !== 'broken' || coordinator !== undefined) return [];
  return theorems
    .filter((theorem) => theorem.property === property && theorem.coordinator === 'dishonest')
    .map(({ name: claim, statement }) => ({
      claim,
      statement,
      property,
      coordinator: 'dishonest',
      required: false,
      verdict,
      detail: 'by the same run',
      ...(inBaseline && { inBaseline }),
      ...(excuse && { excuse }),
    }));
}

/** Returns those of the broken claims that the baseline breaks in the same search. */
async function brokenInBaseline(
  answers: readonly ClaimJudged[],
  plan: ClaimPlan,
  options: ComparisonOptions,
  known: ComparedEvidence | undefined,
): Promise<readonly Question[]> {
  const broken = answers.flatMap((answer) => (answer.verdict === 'broken' ? [answer] : []));
  const brokenToo: Question[] = [];
  for (const search of new Set(broken.flatMap(({ counterexample }) => counterexample.search ?? []))) {
    const claims = broken
      .filter(({ counterexample }) => counterexample.search === search)
      .map(({ question }) => question);
    const searches = new Set([search, ...claims.flatMap((claim) => plan.searchesOfBaseline?.(claim) ?? [])]);
    // The answer is printed even after an interruption, so it must be complete.
    const control = { ...options, stop: () => false };
    const checks = [{ ...checkOfSearches('extra search', [...searches]), takes: () => true }];
    const ofBaseline = await judge(BASELINE, { questions: claims, checks }, control, known);
    brokenToo.push(...claims.filter(({ property }) => ofBaseline.answerOn(property)?.verdict === 'broken'));
  }
  return brokenToo;
}

/**
 * Marks the first claim, in the order of the specification, that the changed draft breaks and the baseline does not.
 * A claim that decides the exit code is preferred, and then one whose run shows damage, such as a leak, over a claim that is only a precaution
 * (`isPrecaution`).
 */
export function withFirstBrokenClaimMarked(
  claims: readonly ClaimAnswer[],
  theorems: readonly Theorem[],
): readonly ClaimAnswer[] {
  const harmFirst = theorems.toSorted((a, b) => Number(a.isPrecaution === true) - Number(b.isPrecaution === true));
  const inOrder = harmFirst.flatMap(({ name }) => claims.filter(({ claim }) => claim === name));
  const broken = inOrder.filter(({ run, inBaseline }) => run !== undefined && inBaseline !== true);
  const shown = broken.find(({ required }) => required) ?? broken.find(isUnderHonestCoordinator);
  return claims.map((claim) => (claim === shown ? { ...claim, isRunShown: true } : claim));
}
