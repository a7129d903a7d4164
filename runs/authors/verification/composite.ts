/**
 * Runs `finality verify` for a composite: every schedule within the bounds must be searched. It gives the checks of `composite-checks.ts` and
 * `change-checks.ts` to the judge, and builds the result from the answers. Theorem 2 (T2) is closure, the liveness property.
 */

import { baselineDraftOf, warningIfChangeUnexercised } from '../../../model/composite/changed-transitions.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import { PROPERTIES, property } from '../../../properties/registry.ts';
import type { Remark } from '../../../properties/results/remarks/index.ts';
import { engineRemarks, lostProofRemark } from '../../../properties/results/remarks/of-models.ts';
import type { VerificationResult } from '../../../properties/results/result.ts';
import { closureText } from '../../../sims/model-checker/liveness/closure.ts';
import { coverageOf } from '../../../sims/model-checker/search/coverage.ts';
import {
  searchFigures,
  splitFailures,
  type VerificationOutput,
} from '../../../sims/model-checker/verification-result.ts';
import { blindSpots } from '../../../sims/systems/composite/model-checked/blind-spots.ts';
import { namedBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import type { Estimate } from '../../../sims/systems/composite/model-checked/estimate.ts';
import { smallSettingsText } from '../../../sims/systems/composite/model-checked/small-closure.ts';
import { isLeftOut, isRequired } from '../../../sims/systems/composite/required.ts';
import { judge, lostProofs } from '../judge/judge.ts';
import type { ChecksSoFar, Judgment, Question, StopAndProgressCallbacks } from '../judge/plan.ts';
import type { ShownFailure } from '../judge/proof-checks.ts';
import { untakenTransitionWarnings, type VerifiedChange } from './change.ts';
import { changeChecks } from './change-checks.ts';
import { boundedChecks, type CompositeCheck, provedIn } from './composite-checks.ts';
import { propertyReports } from './composite-verdicts.ts';
import type { MainSearch, VerifySetting } from './main-search.ts';

export interface CompositeChange extends VerifiedChange {
  /** The draft that the verified one changes, and the unusual faults that the change handles. Absent if the bounds are fixed. */
  readonly beyondBounds?: { readonly baseline: Draft; readonly focus: readonly string[] } | undefined;
}

const SCOPE_OF_CLOSURE_PROOF = 'for any number of children, with crashes, outages, lost messages and refusals';

/** Theorem 2 is checked within the bounds if the user asks for that, and otherwise only if the draft claims it. */
function questionsOf(draft: Draft, { options: { closure } }: VerifySetting): readonly Question[] {
  const asksClosure =
    closure.kind === 'within the bounds' || (closure.kind === 'small' && isRequired(property('T2'), draft));
  return PROPERTIES.filter((each) => !isLeftOut(each, draft) && (each.id !== 'T2' || asksClosure)).map(({ id }) => ({
    property: id,
  }));
}

export async function verificationOfComposite(
  draft: Draft,
  setting: VerifySetting,
  control: StopAndProgressCallbacks,
  change?: CompositeChange,
): Promise<VerificationOutput> {
  const { act, bounds, options } = setting;
  const questions = questionsOf(draft, setting);
  const bounded = boundedChecks(draft, setting);
  const { seededRuns, proofOfMonitors, search, proofOfClosure, searchOfClosure } = bounded;
  // True once the exit code is decided: the main search was cut off, or a required property is violated.
  const isSettled = (soFar: ChecksSoFar<ShownFailure>): boolean =>
    soFar.findingsOf(search) !== undefined &&
    (soFar.findingsOf(search)?.search.ended !== 'complete' ||
      questions.some((each) => soFar.statusOf(each) === 'broken' && isRequired(property(each.property), draft)));
  const beyond = change?.beyondBounds;
  const ofChange = beyond === undefined ? [] : changeChecks(draft, act, beyond.focus, isSettled);
  const checks = [seededRuns, proofOfMonitors, search, proofOfClosure, searchOfClosure, ...ofChange];
  // These are the properties that the bounds could not show to be violated, each with the reason.
  const blind = blindSpots(draft, act, bounds, options.closure.kind !== 'left out');
  const judgment = await judge(
    draft,
    {
      questions,
      checks,
      doubtAbout: (question) => blind.get(property(question.property).id),
      written: change?.written,
      mayLeaveUntaken: (soFar) => change?.mayLeaveUntaken === true || isSettled(soFar),
    },
    control,
  );
  const ofLostProofs =
    beyond === undefined || isSettled(judgment)
      ? []
      : await lostProofRemarks(beyond.baseline, judgment, ofChange, control);

  const main = judgment.findingsOf(search) as MainSearch;
  const closure = judgment.findingsOf(searchOfClosure)?.closure;
  const provedFirst = [proofOfClosure, proofOfMonitors].flatMap((check) => provedIn(judgment.findingsOf(check)));
  const properties = propertyReports({ draft, setting, judgment, checks: bounded, blind });
  // The checks end at a violation, and the faults that they have not tried may break more. So what holds until then has only passed.
  const proofs = isSettled(judgment) ? [] : judgment.answers.filter((answer) => answer.verdict === 'proved');
  const proved = PROPERTIES.map(({ id }) => id)
    .filter((id) => provedFirst.includes(id) && proofs.some(({ question }) => question.property === id))
    .toSorted((one, other) => Number(other === 'T2') - Number(one === 'T2'));
  const inOrder = checks.flatMap((check) => judgment.findingsOf(check)?.counterexamples ?? []);
  const isShown = (failure: ShownFailure): boolean => {
    const answer = judgment.answerOn(failure.property);
    return answer?.verdict === 'broken' && answer.counterexample === failure;
  };
  const isOfRuns = (failure: ShownFailure): boolean =>
    judgment.findingsOf(seededRuns)?.counterexamples?.includes(failure) === true;
  const { summaries, files, traces } = splitFailures(
    inOrder.filter(isShown).toSorted((a, b) => Number(isOfRuns(a)) - Number(isOfRuns(b))),
  );
  const closureSettings = options.closure.kind === 'small' ? smallSettingsText(draft, act) : 'within the same bounds';
  const result: VerificationResult = {
    draft: draft.name,
    composite: act.compositeId,
    children: act.children.length,
    bounds: namedBounds(bounds),
    ...searchFigures(main.search, options),
    ...(main.estimate !== undefined && { bounded: whyNotBegun(main.estimate, options.mostBytes) }),
    properties,
    ...(proved.length > 0 && { proved }),
    ...provedBeyondBounds(proofs),
    closure: provedFirst.includes('T2')
      ? `${proved.includes('T2') ? 'proved' : 'checked'} ${SCOPE_OF_CLOSURE_PROOF}`
      : closureText(closure, closureSettings),
    coverage: coverageOf(main.space.machines, main.search.transitions),
    failures: summaries,
    ...engineRemarks([...ofLostProofs, ...(isSettled(judgment) ? [] : untakenTransitionWarnings(change))]),
  };
  const tables = [
    ...checks.flatMap((check) => judgment.findingsOf(check)?.tables ?? []),
    judgment.findingsOf(seededRuns)?.compiled ?? {},
  ];
  return {
    result,
    traces,
    files,
    interrupted: control.stop(),
    withoutEffect: warningIfChangeUnexercised(draft, baselineDraftOf(draft), tables),
  };
}

/** Only the proofs of the change can be lost. The earlier ones are merely a short cut for the search. */
async function lostProofRemarks(
  baseline: Draft,
  { answers }: Judgment<Draft, ShownFailure>,
  ofChange: readonly CompositeCheck[],
  control: StopAndProgressCallbacks,
): Promise<readonly Remark[]> {
  const unproved = answers.filter(
    (answer) => answer.verdict === 'passed' && ofChange.some((check) => check === answer.failedProof?.by),
  );
  const lost = await lostProofs(baseline, unproved, control);
  return [...lost].map(([{ property: id }, obstacle]) => lostProofRemark(id, baseline.name, obstacle));
}

/** Only the proofs of the change have a scope. */
function provedBeyondBounds(
  proofs: readonly { readonly question: Question; readonly scope: string }[],
): Pick<VerificationResult, 'provedBeyondBounds'> {
  const proved = proofs.filter(({ scope }) => scope !== '');
  const scope = proved.at(-1)?.scope;
  if (scope === undefined) return {};
  return {
    provedBeyondBounds: {
      properties: proved.filter((each) => each.scope === scope).map(({ question }) => question.property),
      scope,
    },
  };
}

function whyNotBegun({ states, bytes }: Estimate, mostBytes: number): string {
  const rounded = (count: number) => (count < 1_000 ? count.toFixed(1) : count.toExponential(0));
  const gibibytes = (count: number) => rounded(count / 2 ** 30);
  return `not begun: about ${rounded(states)} states are estimated, ${gibibytes(bytes)} GiB where ${gibibytes(mostBytes)} are allowed`;
}
