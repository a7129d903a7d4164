/**
 * Runs `finality verify` for every model but a plain composite. One call of the model's engine checks all properties. The judge then adds a search with all
 * faults if an edited transition is still untaken, and seeded runs if nothing has failed.
 */

import { engineRemarks } from '../../../properties/results/remarks/of-models.ts';
import type { ExploredProperty } from '../../../properties/results/result.ts';
import type { PropertyVerdict } from '../../../properties/results/verdict.ts';
import type { InterruptibleWork } from '../../../sims/model-checker/slices.ts';
import { splitFailures, type VerificationOutput } from '../../../sims/model-checker/verification-result.ts';
import type { CrossChecked } from '../../../sims/prover/cross-check.ts';
import { judge } from '../judge/judge.ts';
import {
  type CheckFindings,
  type ChecksSoFar,
  type JudgeAnswer,
  type JudgedCounterexample,
  type PlannedCheck,
  runUnlessStopped,
  type StopAndProgressCallbacks,
} from '../judge/plan.ts';
import { untakenTransitionWarnings, type VerifiedChange } from './change.ts';

export interface EnginePlan<Model> {
  readonly properties: readonly { readonly id: string }[];
  search(model: Model): InterruptibleWork<VerificationOutput>;
  /** The same with all faults, if the search has only the usual ones. */
  readonly searchWithAllFaults?: ((model: Model) => InterruptibleWork<VerificationOutput>) | undefined;
  /** Seeded runs, which reach what the bounds of the search leave out. */
  readonly seededRuns?: (() => InterruptibleWork<CrossChecked>) | undefined;
  readonly change?: VerifiedChange | undefined;
}

/** Converts the verdicts of an engine into findings for the judge. */
export function findingsIn(
  rows: readonly { readonly property: string; readonly verdict: PropertyVerdict }[],
): CheckFindings<JudgedCounterexample> {
  const idsWith = (wanted: PropertyVerdict) =>
    rows.filter(({ verdict }) => verdict === wanted).map(({ property }) => property);
  return {
    counterexamples: idsWith('violated').map((property) => ({ property })),
    exercised: idsWith('held'),
    gaps: new Map(idsWith('not judged').map((property) => [property, 'the engine has not settled it'])),
  };
}

/** The word that the results of `verify` and `sim` have for an answer. */
export function verdictOfAnswer<Draft, Shown extends JudgedCounterexample>(
  answer: JudgeAnswer<Draft, Shown>,
): PropertyVerdict {
  if (answer.verdict === 'undecided') return answer.why === 'never comes up' ? 'not exercised' : 'not judged';
  return answer.verdict === 'broken' ? 'violated' : 'held';
}

export const isUndecidedForUntakenTransition = <Draft, Shown extends JudgedCounterexample>(
  answer: JudgeAnswer<Draft, Shown> | undefined,
): boolean => answer?.verdict === 'undecided' && answer.why === 'untaken transition';

/** The note in a property's row. The warnings of the result name the transition. */
export const UNTAKEN_TRANSITION_NOTE = 'a written transition never ran';

export async function verifyWithEnginePlan<Model>(
  model: Model,
  plan: EnginePlan<Model>,
  control: StopAndProgressCallbacks,
): Promise<VerificationOutput> {
  type Found = CheckFindings<JudgedCounterexample> & { readonly verified: VerificationOutput };
  const checkOf = (search: EnginePlan<Model>['search']): PlannedCheck<Model, JudgedCounterexample, Found> => ({
    role: 'search',
    takes: () => true,
    async run(searched) {
      const verified = await runUnlessStopped(search(searched), control);
      return { ...findingsIn(verified.result.properties), tables: verified.tables ?? [], verified };
    },
  });
  const { properties, search, searchWithAllFaults, seededRuns, change } = plan;
  const first = { ...checkOf(search), isIndispensable: true };
  const wider = searchWithAllFaults === undefined ? [] : [{ ...checkOf(searchWithAllFaults), isForUntaken: true }];
  const latest = (soFar: ChecksSoFar<JudgedCounterexample>): VerificationOutput =>
    ([first, ...wider].flatMap((check) => soFar.findingsOf(check) ?? []).at(-1) as Found).verified;
  const hasFailures = (soFar: ChecksSoFar<JudgedCounterexample>): boolean => latest(soFar).result.failures.length > 0;
  /** A search that has failed or was cut off says nothing about what can be reached. */
  const isSettled = (soFar: ChecksSoFar<JudgedCounterexample>): boolean =>
    hasFailures(soFar) || latest(soFar).result.bounded !== null || (sampled(soFar)?.violated.size ?? 0) > 0;
  const runs = seededRuns && { ...checkOfRuns<Model>(seededRuns), isSkipped: hasFailures };
  const sampled = (soFar: ChecksSoFar<JudgedCounterexample>): CrossChecked | undefined =>
    runs && soFar.findingsOf(runs);
  const judgment = await judge(
    model,
    {
      questions: properties.map(({ id }) => ({ property: id })),
      checks: [first, ...wider, ...(runs === undefined ? [] : [runs])],
      written: change?.written,
      mayLeaveUntaken: (soFar) =>
        change?.mayLeaveUntaken === true || (soFar.findingsOf(first) !== undefined && isSettled(soFar)),
    },
    control,
  );
  const verified = withSeededRuns(latest(judgment), sampled(judgment));
  const rowOf = (row: ExploredProperty): ExploredProperty => {
    const answer = judgment.answerOn(row.property);
    if (answer === undefined) return row;
    return {
      ...row,
      verdict: verdictOfAnswer(answer),
      ...(isUndecidedForUntakenTransition(answer) && { excuse: UNTAKEN_TRANSITION_NOTE }),
    };
  };
  const { result } = verified;
  const remarks = isSettled(judgment) ? [] : untakenTransitionWarnings(change);
  return {
    ...verified,
    interrupted: verified.interrupted || control.stop(),
    result: {
      ...result,
      properties: result.properties.map(rowOf),
      ...(remarks.length > 0 && engineRemarks(remarks, result)),
    },
  };
}

function checkOfRuns<Model>(
  seededRuns: () => InterruptibleWork<CrossChecked>,
): PlannedCheck<Model, JudgedCounterexample, CheckFindings<JudgedCounterexample> & CrossChecked> {
  return {
    role: 'extra search',
    takes: () => true,
    async run(_model, _properties, control) {
      const sample = await runUnlessStopped(seededRuns(), control);
      return { ...sample, counterexamples: [...sample.violated.keys()].map((property) => ({ property })) };
    },
  };
}

/** The runs are made only after a search without a failure, so all failures are theirs. */
function withSeededRuns(searched: VerificationOutput, sample: CrossChecked | undefined): VerificationOutput {
  if (sample === undefined) return searched;
  const { summaries, files, traces } = splitFailures([...sample.violated.values()]);
  const excuse = `in ${sample.runs} seeded runs, though not in the search`;
  const properties = searched.result.properties.map((row) =>
    sample.violated.has(row.property) ? { ...row, required: true, excuse } : row,
  );
  const result = { ...searched.result, seededRuns: sample.runs, properties, failures: summaries };
  return { ...searched, result, files, traces };
}
