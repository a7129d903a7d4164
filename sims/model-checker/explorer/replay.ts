/**
 * This file replays a saved path, perhaps under a repaired draft, and says whether it still fails. A saved step that is no
 * longer possible is left out, since the repair may have made the parties do something else. After the last saved step the
 * replay goes on without faults, so that it notices a violation that the repair has only delayed.
 */
import type { Observation } from '../../../model/observation.ts';
import { registrySteps } from '../../../properties/registry-steps.ts';
import type { ReplayResult } from '../../../properties/results/result.ts';
import { scheduleOf, seenIn } from '../../../properties/sentences.ts';
import { observationLine } from '../../run/failures/failure.ts';
import { isAnyFault } from '../no-return/context.ts';
import { keyOfVector } from '../state/state-vector.ts';
import { isTimerAction } from '../successors/action.ts';
import type { Successor } from '../successors/successors.ts';
import { checkPath } from './checked-path.ts';
import { StepChoices } from './choices.ts';
import type { Explorable } from './explorable.ts';
import type { SavedPath, SavedStep } from './saved-path.ts';

const MAX_FURTHER_STEPS = 500;

export interface RetakenSteps {
  readonly steps: readonly Successor[];
  /** The first saved step, counted from 1, that has shown something else, or that was not possible at all. */
  readonly diverged: { readonly step: number; readonly isImpossible: boolean } | undefined;
}

export function retakeSteps({ context }: Explorable, schedule: readonly SavedStep[]): RetakenSteps {
  const choices = new StepChoices(context);
  const childNameOf = ({ child }: Successor) => (child === null ? null : context.nameOf(child));
  const steps: Successor[] = [];
  let diverged: RetakenSteps['diverged'];
  for (const [index, saved] of schedule.entries()) {
    const outcomes = choices
      .after(steps)
      .filter(({ step }) => step.name === saved.step && childNameOf(step) === saved.child);
    const sameOutcome = outcomes.find(({ words }) => words === saved.shows);
    if (sameOutcome === undefined) diverged ??= { step: index + 1, isImpossible: outcomes.length === 0 };
    const choice = sameOutcome ?? outcomes[0];
    if (choice !== undefined) steps.push(choice.step);
  }
  return { steps, diverged };
}

/** Extends a path until each fault-free step would repeat a state. Timers come last, as if messages and answers were fast. */
function continuedWithoutFaults({ context }: Explorable, retaken: readonly Successor[]): readonly Successor[] {
  const choices = new StepChoices(context);
  const steps = [...retaken];
  const seen = new Set([keyOfVector(choices.stateAfter(steps))]);
  while (steps.length < retaken.length + MAX_FURTHER_STEPS) {
    const candidates = choices
      .after(steps)
      .map(({ step }) => step)
      .filter((step) => !isAnyFault(context, step) && !seen.has(keyOfVector(step.next)));
    const step = candidates.find(({ name }) => !isTimerAction(name)) ?? candidates[0];
    if (step === undefined) break;
    steps.push(step);
    seen.add(keyOfVector(step.next));
  }
  return steps;
}

export function replaySavedPath(
  explorable: Explorable,
  saved: SavedPath,
): { readonly result: ReplayResult; readonly trace: readonly Observation[] } {
  const { system } = explorable;
  const { steps, diverged } = retakeSteps(explorable, saved.schedule);
  const { path, violations } = checkPath(explorable, continuedWithoutFaults(explorable, steps));
  const violation = violations.find(({ property }) => property === saved.property) ?? violations[0];
  const property = system.properties.find(({ id }) => id === (violation?.property ?? saved.property));
  if (property === undefined) throw new RangeError(`no property ${saved.property}`);

  // Under the very same draft every saved step must be possible. If one is not, the file does not fit, and nothing is fixed.
  const isSameDraft = saved.draft === system.name && system.replayedUnder === null;
  const misfit =
    isSameDraft && diverged?.isImpossible === true
      ? {
          step: diverged.step,
          expected: saved.schedule[diverged.step - 1]?.shows ?? '',
          got: 'a place where this is impossible',
        }
      : null;
  const failing = violation === undefined || misfit !== null ? [] : path.trace.slice(0, violation.traceIndex + 1);
  const verdictIfFitting = violation === undefined ? 'FIXED' : 'STILL FAILS';
  return {
    trace: path.trace,
    result: {
      verdict: misfit === null ? verdictIfFitting : 'DIVERGED',
      id: saved.id,
      property: property.id,
      rule: property.rule,
      clauses: property.clauses,
      recordedDraft: saved.draft,
      draft: system.name,
      recordedSteps: saved.steps,
      steps: failing.length === 0 ? null : registrySteps(failing).length,
      seen: seenIn(property, failing),
      schedule: scheduleOf(failing),
      diverged: misfit,
      alsoViolated: violations.filter((other) => other !== violation).map((other) => other.property),
      full: path.steps.map(({ name, observations }, index) => ({
        at: index + 1,
        stimulus: name,
        showed: observations.map(observationLine),
      })),
    },
  };
}
