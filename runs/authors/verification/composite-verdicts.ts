/**
 * Puts the judge's answers into the rows of `finality verify`. A row has a verdict, says whether the property is `required` for a
 * pass, and has an `excuse`, which is a remark on why the property is not required or on how it was checked.
 */
import type { Draft } from '../../../model/composite/draft.ts';
import type { Property } from '../../../properties/property.ts';
import { PROPERTIES } from '../../../properties/registry.ts';
import type { ExploredProperty } from '../../../properties/results/result.ts';
import { CLOSURE_LEFT_OUT_REASON, whyClosureIsNotJudged } from '../../../sims/model-checker/verification-result.ts';
import { whyBoundsCannotExercise } from '../../../sims/systems/composite/model-checked/needed-faults.ts';
import { isStepProperty } from '../../../sims/systems/composite/model-checked/observer.ts';
import { canComeUp, isRequired, whyNotClaimed } from '../../../sims/systems/composite/required.ts';
import type { Judgment } from '../judge/plan.ts';
import type { ShownFailure } from '../judge/proof-checks.ts';
import type { BoundedChecks, CompositeCheck } from './composite-checks.ts';
import type { VerifySetting } from './main-search.ts';
import { isUndecidedForUntakenTransition, UNTAKEN_TRANSITION_NOTE, verdictOfAnswer } from './one-engine.ts';

interface Verification {
  readonly draft: Draft;
  readonly setting: VerifySetting;
  readonly judgment: Judgment<Draft, ShownFailure>;
  readonly checks: BoundedChecks;
  /** Why these bounds could not show that the draft violates a property. */
  readonly blind: ReadonlyMap<string, string>;
}

export const propertyReports = (verification: Verification): readonly ExploredProperty[] =>
  PROPERTIES.map((property) => ({ property: property.id, ...reportOn(property, verification) }));

function reportOn(property: Property, verification: Verification): Omit<ExploredProperty, 'property'> {
  const { draft, setting, judgment, checks, blind } = verification;
  const answer = judgment.answerOn(property.id);
  const blindSpot = blind.get(property.id);
  if (blindSpot !== undefined && answer?.verdict !== 'broken')
    return { required: true, excuse: blindSpot, verdict: 'not judged' };
  const notClaimed = isRequired(property, draft) ? null : whyNotClaimed(property, draft);
  if (answer === undefined)
    return { required: false, excuse: notClaimed ?? CLOSURE_LEFT_OUT_REASON, verdict: 'not judged' };

  /** The proofs before the main search are only short cuts for that search, so nothing holds unless it has ended. */
  const isCutOff = answer.verdict === 'proved' && judgment.findingsOf(checks.search)?.search.ended !== 'complete';
  const verdict = isCutOff ? 'not judged' : verdictOfAnswer(answer);
  const inRuns = `in ${judgment.findingsOf(checks.seededRuns)?.runs} seeded runs`;
  if (answer.verdict === 'broken' && answer.by === checks.seededRuns)
    return { required: true, excuse: `falls ${inRuns}`, verdict };
  if (isUndecidedForUntakenTransition(answer))
    return { required: notClaimed === null, excuse: notClaimed ?? UNTAKEN_TRANSITION_NOTE, verdict };
  const searches: readonly CompositeCheck[] = [
    checks.proofOfMonitors,
    checks.search,
    checks.proofOfClosure,
    checks.searchOfClosure,
  ];
  const isExercisedInSearch = searches.some((check) => judgment.findingsOf(check)?.exercised?.includes(property.id));
  if (answer.verdict === 'passed' && !isExercisedInSearch) return { required: true, excuse: inRuns, verdict };

  if (property.id === 'T2') {
    const excuse = notClaimed ?? droppedAssumptions(setting);
    const closure = judgment.findingsOf(checks.searchOfClosure)?.closure;
    return {
      required: excuse === null,
      excuse: excuse ?? (closure === undefined ? null : whyClosureIsNotJudged(closure)),
      verdict,
    };
  }
  if (answer.verdict === 'broken') return { required: notClaimed === null, excuse: notClaimed, verdict };
  if (!isStepProperty(property))
    return { required: false, excuse: notClaimed ?? whyNotSearched(property), verdict: 'not judged' };
  const excuse = notClaimed ?? whyNotExercisable(property, verification);
  return { required: excuse === null, excuse, verdict };
}

/** Theorem 2 is claimed only under all of its assumptions. A4 says that no child is stopped. */
function droppedAssumptions({ bounds: { stops }, options: { closure } }: VerifySetting): string | null {
  if (closure.kind !== 'within the bounds') return null;
  const dropped = [
    ...(stops > 0 ? ['A4'] : []),
    ...(['A5', 'A6', 'A7'] as const).filter((name) => !closure.fairness[name]),
  ];
  return dropped.length === 0 ? null : `not claimed without ${dropped.join(', ')}`;
}

const whyNotSearched = ({ id }: Property): string =>
  id === 'TB' ? 'needs a clock: finality sim judges it' : 'is about the end of a run: finality sim judges it';

/** Returns null if the property's situation can come up in this act within these bounds. */
function whyNotExercisable(property: Property, { draft, setting: { act, bounds } }: Verification): string | null {
  if (!canComeUp(property, act)) return 'cannot come up in so small a composite';
  return whyBoundsCannotExercise(property.id, bounds, act, draft);
}
