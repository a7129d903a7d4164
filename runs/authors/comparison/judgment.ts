/**
 * Plans the checks for all properties of one draft of a comparison, gives them to the judge, and returns a verdict for each property. `comparison.ts` calls
 * `judgeDraft` for both drafts. A check's `takes` selects properties by their status so far: open, proved, unproved, cut off or broken.
 *
 * A check with the role `search` must end, or its properties are undecided. An `extra search` need not end. A `side` is the index of a draft in the pair.
 */

import type { ComparedSide, ComparedVerdict } from '../../../properties/results/result.ts';
import { isAttempted, type ProverInput } from '../../../sims/prover/provable.ts';
import { type ClaimSearch, type ComparedViolation, type ComparisonCheck, checkOfSearches } from '../claims/search.ts';
import type { KnownEvidence } from '../judge/evidence.ts';
import { judge } from '../judge/judge.ts';
import type { ChecksSoFar, JudgeAnswer, PlannedCheck, QuestionStatus } from '../judge/plan.ts';
import { proofCheck } from '../judge/proof-checks.ts';
import type { ComparisonOptions } from './options.ts';
import type { Survey, SurveyedSetting, SurveyFindings } from './surveys.ts';

/** How the properties of either draft are checked. The coordinator is an honest one, unless the draft says otherwise. */
export interface PropertyPlan {
  /** The properties of both drafts. */
  readonly properties: readonly string[];
  /** The properties that a draft's file defines. */
  readonly own?: readonly string[];
  isClaimed(side: ComparedSide, property: string): boolean;
  /** Why a property cannot pass, whatever the checks find. */
  whyUnjudged?(side: ComparedSide, property: string): string | undefined;
  readonly surveys: readonly Survey[];
  /** They judge the properties that need a clock, and mix the faults that a survey takes one kind at a time. */
  readonly seededRuns?: (ClaimSearch & { runsOf?(side: ComparedSide): number | undefined }) | undefined;
  /** Absent if the prover does not take this kind of model. */
  readonly provableOf?: ((side: ComparedSide) => ProverInput) | undefined;
  /** The searches with more children, or other kinds of them, than the surveys have. A proof would have covered those. */
  readonly otherChildren?: readonly ClaimSearch[];
  /** The searches that combine or repeat the faults which a survey takes one kind at a time. A proof would have covered those too. */
  readonly otherFaults?: readonly ClaimSearch[];
}

export interface JudgedProperty {
  readonly verdict: ComparedVerdict;
  readonly isOwn: boolean;
  readonly violation?: ComparedViolation | undefined;
  /** Only a search that takes the place of a proof has found the violation. */
  readonly isRefuted?: boolean;
  readonly isProved?: boolean;
  /** What blocks the proof of a property that is not violated. */
  readonly whyNoProof?: string | undefined;
}

export interface DraftJudgment {
  readonly properties: ReadonlyMap<string, JudgedProperty>;
  readonly settings: readonly SurveyedSetting[];
}

/** Says which properties get the costly checks. `proves` selects those to prove, and `refutes` those to search for a counterexample after a failed proof. */
export interface CostlyCheckSelection {
  proves(property: string): boolean;
  /** Whether the checks of the claims have done all that a survey would. */
  isAnswered?(property: string): boolean;
  refutes(property: string): boolean;
  /** Whether the properties that the prover does not take get the searches with other children and faults. */
  searchesOpen(property: string): boolean;
  /** Whether a survey that was cut off is made again, without the monitors of the properties that are settled. */
  readonly repeatsSurveys: boolean;
}

export type ComparedEvidence = KnownEvidence<ComparedSide, ComparedViolation>;
type SurveyCheck = PlannedCheck<ComparedSide, ComparedViolation, SurveyFindings>;

/** `known` has what the claims have shown of this draft, so that nothing is proved twice, and no violation is forgotten. */
export async function judgeDraft(
  side: ComparedSide,
  plan: PropertyPlan,
  effort: CostlyCheckSelection,
  known: ComparedEvidence,
  options: ComparisonOptions,
): Promise<DraftJudgment> {
  const surveys = plan.surveys.map((survey) => surveyCheck(survey, effort));
  const repeats = effort.repeatsSurveys ? plan.surveys.map((each, index) => repeatCheck(each, surveys[index])) : [];
  const provable = options.comparesProofs ? plan.provableOf?.(side) : undefined;
  const withoutProof = checksWithoutProof(plan, effort, options);
  const checks = [
    ...surveys,
    ...seededRunChecks(plan),
    ...(provable === undefined ? [] : [proofOfProperties(provable, effort, options)]),
    ...repeats,
    ...withoutProof,
  ];
  const questions = plan.properties.map((property) => ({ property }));
  const doubtAbout = ({ property }: { readonly property: string }) => plan.whyUnjudged?.(side, property);
  const judged = await judge(side, { questions, checks, doubtAbout }, options, known);
  const findings = [...repeats, ...surveys].flatMap((check) => judged.findingsOf(check) ?? []);

  function judgedProperty(answer: JudgeAnswer<ComparedSide, ComparedViolation>): JudgedProperty {
    const { property } = answer.question;
    const isSurveyed = plan.surveys.some((survey) => survey.checks(property));
    const verdict = verdictOf(answer, {
      claimed: plan.isClaimed(side, property),
      upTo: findings.map(({ depths }) => depths?.get(property)).find((depth) => depth !== undefined) ?? null,
      runs: isSurveyed ? null : (plan.seededRuns?.runsOf?.(side) ?? null),
    });
    const common = { verdict, isOwn: plan.own?.includes(property) === true };
    if (answer.verdict === 'proved') return { ...common, isProved: true };
    if (answer.verdict === 'broken')
      return {
        ...common,
        violation: answer.counterexample,
        isRefuted: withoutProof.includes(answer.by),
      };
    return { ...common, whyNoProof: answer.failedProof?.obstacle ?? (provable && whyNotAttempted(provable, property)) };
  }

  const byProperty = new Map(judged.answers.map((answer) => [answer.question.property, judgedProperty(answer)]));
  return { properties: byProperty, settings: surveys.flatMap((check) => judged.findingsOf(check)?.settings ?? []) };
}

/** A survey also takes the properties that are already broken, since it finds shortest counterexamples. */
const surveyCheck = (survey: Survey, { isAnswered }: CostlyCheckSelection): SurveyCheck => ({
  role: 'search',
  takes: ({ property }) => survey.checks(property) && isAnswered?.(property) !== true,
  run: (side, properties) => survey.run(side, properties, []),
});

function repeatCheck(survey: Survey, first: SurveyCheck | undefined): SurveyCheck {
  const settingsOf = (soFar: ChecksSoFar<ComparedViolation>) => (first && soFar.findingsOf(first)?.settings) ?? [];
  return {
    role: 'search',
    repeats: first,
    isSkipped: (soFar) => settingsOf(soFar).every(({ upTo }) => upTo === null),
    takes: ({ property }, status) => status === 'cut off' && survey.checks(property),
    run: (side, properties, _control, soFar) =>
      survey.run(
        side,
        properties,
        settingsOf(soFar).flatMap(({ name, upTo }) => (upTo === null ? [name] : [])),
      ),
  };
}

const seededRunChecks = ({ seededRuns }: PropertyPlan): readonly ComparisonCheck[] =>
  seededRuns === undefined
    ? []
    : [
        {
          ...checkOfSearches('search', [seededRuns]),
          takes: (_question, status) => status !== 'broken',
        },
      ];

function proofOfProperties(
  provable: ProverInput,
  { proves }: CostlyCheckSelection,
  { show }: ComparisonOptions,
): ComparisonCheck {
  const { role, run } = proofCheck<ComparedSide, ComparedViolation>(() => provable);
  return {
    role,
    takes: ({ property }, status) => (status === 'open' || status === 'cut off') && proves(property),
    run: (...given) => {
      show?.('Comparing the proofs');
      return run(...given);
    },
  };
}

/**
 * A property without a proof has passed the surveys, and may fail with more faults or other children. If the proof has failed, a warning
 * says so, and these searches need not end. If the prover does not take the property, no warning would tell of a size that was left out,
 * so the searches with other children must end. Only one draft may get these searches, so they do not count as exercising a property.
 */
function checksWithoutProof(
  { otherChildren = [], otherFaults = [], own = [] }: PropertyPlan,
  { refutes, searchesOpen }: CostlyCheckSelection,
  { show }: ComparisonOptions,
): readonly ComparisonCheck[] {
  const onSearch = (name: string): void => show?.(`Searching the rules that have no proof (${name})`);
  function check(
    role: ComparisonCheck['role'],
    searches: readonly ClaimSearch[],
    taken: QuestionStatus,
  ): ComparisonCheck {
    const { run } = checkOfSearches(role, searches, onSearch);
    const isWanted = taken === 'open' ? searchesOpen : refutes;
    return {
      role,
      takes: ({ property }, status) => status === taken && !own.includes(property) && isWanted(property),
      run: async (...given) => ({ ...(await run(...given)), exercised: [] }),
    };
  }
  return [
    check('search', otherChildren, 'open'),
    // The later searches cover many of the earlier ones, which are then left out.
    check('extra search', otherFaults.toReversed(), 'open'),
    check('extra search', [...otherFaults, ...otherChildren], 'unproved'),
  ];
}

/** The prover is not given a property that the draft does not claim. */
function whyNotAttempted(provable: ProverInput, id: string): string | undefined {
  const property = provable.system.properties.find((each) => each.id === id);
  return property === undefined || isAttempted(provable, id) ? undefined : (provable.unclaimed(property) ?? undefined);
}

function verdictOf(
  answer: JudgeAnswer<ComparedSide, ComparedViolation>,
  { claimed, upTo, runs }: Pick<ComparedVerdict, 'claimed' | 'upTo' | 'runs'>,
): ComparedVerdict {
  const bare = { claimed, steps: null, upTo: null, runs: null };
  if (answer.verdict === 'broken') {
    const { steps, why } = answer.counterexample;
    return { verdict: 'violated', ...bare, steps, ...(why !== undefined && { why }) };
  }
  if (answer.verdict !== 'undecided') return { verdict: 'held', ...bare, runs };
  if (answer.why === 'never comes up') return { verdict: 'not exercised', ...bare, runs };
  if (answer.why === 'interruption') return { verdict: 'not judged', ...bare, upTo: 0 };
  if (answer.why === 'limit' && upTo !== null) return { verdict: 'not judged', ...bare, upTo };
  return { verdict: 'not judged', ...bare, why: answer.detail || 'no search checks it' };
}
