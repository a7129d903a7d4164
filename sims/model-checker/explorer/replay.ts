/**
 * This file replays a saved path, perhaps under a repaired draft, and says whether it still fails. A saved step that is no
 * longer possible is left out, since the repair may have made the parties do something else. After the last saved step the
 * replay goes on without faults, so that it notices a violation that the repair has only delayed.
 */

import type { Observation } from '../../../model/observation.ts';
import type { Property, PropertyId } from '../../../properties/property.ts';
import { NO_PROPERTIES } from '../../../properties/property-set.ts';
import { registrySteps } from '../../../properties/registry-steps.ts';
import type { ReplayResult } from '../../../properties/results/result.ts';
import { scheduleOf, violationLines } from '../../../properties/sentences.ts';
import { observationLine } from '../../run/failures/failure.ts';
import { propertyOf } from '../../run/failures/summary.ts';
import type { TracedPath } from '../counterexamples/path.ts';
import type { SpaceWithChildNames } from '../counterexamples/step-words.ts';
import { counterexampleTimeline } from '../counterexamples/timeline.ts';
import { type ClosureCheckResult, checkingClosure, closureCounterexamples } from '../liveness/closure.ts';
import { isAnyFault } from '../no-return/context.ts';
import { runToCompletion } from '../slices.ts';
import { keyOfVector } from '../state/state-vector.ts';
import { isTimerAction } from '../successors/action.ts';
import type { StateSpace } from '../successors/state-space.ts';
import type { Successor } from '../successors/successors.ts';
import { type CheckedPath, checkPath, stepIndexOf } from './checked-path.ts';
import { StepChoices } from './choices.ts';
import type { ExplorerInput } from './explorable.ts';
import type { SavedPath, SavedStep } from './saved-path.ts';

const MAX_FURTHER_STEPS = 500;
const MAX_STATES_AFTERWARDS = 400_000;

export interface RetakenSteps {
  readonly steps: readonly Successor[];
  /** The first saved step, counted from 1, that has shown something else, or that was not possible at all. */
  readonly diverged: { readonly step: number; readonly isImpossible: boolean } | undefined;
}

/**
 * Returns each path that takes the saved steps. Two outcomes of a step may show the same, as a write without a reply does whether it has taken
 * effect or not. So all outcomes are followed, and those that fit the later steps best remain. A saved step has the name of its action in
 * `step`, and the description of what was observed in `shows`.
 */
function pathsOfSavedSteps(naming: SpaceWithChildNames, schedule: readonly SavedStep[]): readonly RetakenSteps[] {
  const choices = new StepChoices(naming);
  const childNameOf = ({ child }: Successor) => (child === null ? null : naming.nameOf(child));
  let paths: readonly RetakenSteps[] = [{ steps: [], diverged: undefined }];
  for (const [index, saved] of schedule.entries()) {
    const outcomes = paths.flatMap((path) =>
      choices
        .after(path.steps)
        .filter(({ step }) => step.name === saved.step && childNameOf(step) === saved.child)
        .map((choice) => ({ path, ...choice })),
    );
    const same = outcomes.filter(({ words }) => words === saved.shows);
    const difference = same.length > 0 ? undefined : { step: index + 1, isImpossible: outcomes.length === 0 };
    const taken = same.length > 0 ? same : outcomes.slice(0, 1);
    const byEffect = new Map(taken.map((each) => [`${keyOfVector(each.step.next)} ${each.step.violated}`, each]));
    const longer = [...byEffect.values()].map(({ path, step }) => ({ ...path, steps: [...path.steps, step] }));
    paths = (longer.length > 0 ? longer : paths).map((path) => ({ ...path, diverged: path.diverged ?? difference }));
  }
  return paths;
}

/** Takes the saved steps again. Of several paths that fit them, one that ends in a violation is preferred. */
export function retakeSteps({ context }: ExplorerInput, schedule: readonly SavedStep[]): RetakenSteps {
  const paths = pathsOfSavedSteps(context, schedule);
  const violates = ({ steps }: RetakenSteps): boolean =>
    steps.slice(-1).some(({ violated }) => violated !== NO_PROPERTIES);
  return paths.find(violates) ?? (paths[0] as RetakenSteps);
}

/** Checks whether a fair run that begins with the saved steps can still go on for ever. Each path that fits the steps is checked in turn. */
function closureAfter(
  explorable: ExplorerInput,
  property: Property,
  schedule: readonly SavedStep[],
): ClosureCheckResult {
  const { searchable, fairness } = explorable.closureOf(property);
  let pathCount = 1;
  for (let index = 0; ; index++) {
    const beginning = (space: StateSpace): readonly Successor[] => {
      const paths = pathsOfSavedSteps({ space, nameOf: searchable.nameOf }, schedule);
      pathCount = Math.max(pathCount, paths.length);
      return (paths[index] ?? paths[0])?.steps ?? [];
    };
    const closure = runToCompletion(
      checkingClosure([searchable], property, MAX_STATES_AFTERWARDS, fairness, beginning),
    );
    if (closure.verdict !== 'held' || index + 1 >= pathCount) return closure;
  }
}

/** Extends a path until each fault-free step would repeat a state. Timers come last, as if messages and answers were fast. */
function continuedWithoutFaults({ context }: ExplorerInput, retaken: readonly Successor[]): readonly Successor[] {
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

/** The run of a replay. A run that never ends is shown up to its loop, and `afterwards` says what follows. */
interface Replayed {
  readonly path: TracedPath;
  readonly violations: CheckedPath['violations'];
  readonly afterwards?: string;
  /** This is set if the replay says nothing about the draft. It names the step, what was expected there, and what was found. */
  readonly mismatch?: ReplayResult['diverged'];
}

const mainViolation = (violations: CheckedPath['violations'], recorded: string) =>
  violations.find(({ property }) => property === recorded) ?? violations[0];

function runSavedPath(explorable: ExplorerInput, saved: SavedPath, recorded: Property): Replayed {
  const closure = saved.endless === true ? closureAfter(explorable, recorded, saved.schedule) : undefined;
  const [endless] = closure === undefined ? [] : closureCounterexamples(closure);
  if (endless !== undefined)
    return { ...endless, violations: [{ property: recorded.id, traceIndex: endless.path.lastIndex }] };

  const { steps, diverged } = retakeSteps(explorable, saved.schedule);
  const { path, violations } = checkPath(explorable, continuedWithoutFaults(explorable, steps), recorded.id);
  /** The report shows the run up to its main violation, so it names none that only the further steps bring. */
  const main = mainViolation(violations, recorded.id);
  const lastStep = Math.max(steps.length - 1, stepIndexOf(path, main?.traceIndex ?? 0));
  const checked = {
    path,
    violations: violations.filter(({ traceIndex }) => stepIndexOf(path, traceIndex) <= lastStep),
  };
  // `replayedUnder` is null for a built-in draft, which cannot have been edited. Under the very same draft every saved step must be possible. If one
  // is not, the file does not fit, and nothing is fixed.
  const isSameDraft = saved.draft === explorable.system.name && explorable.system.replayedUnder === null;
  if (isSameDraft && diverged?.isImpossible === true) {
    const expected = saved.schedule[diverged.step - 1]?.shows ?? '';
    return { ...checked, mismatch: { step: diverged.step, expected, got: 'a place where this is impossible' } };
  }
  if (closure?.verdict !== 'not judged' || checked.violations.length > 0) return checked;
  const got = `more than ${MAX_STATES_AFTERWARDS} states after the schedule, which only verify can judge`;
  return { ...checked, mismatch: { step: saved.schedule.length, expected: 'an end', got } };
}

/** Returns the verdict of `finality replay` with all that its report shows, and the trace of the replayed run. */
export function replaySavedPath(
  explorable: ExplorerInput,
  saved: SavedPath,
): { readonly result: ReplayResult; readonly trace: readonly Observation[] } {
  const { system } = explorable;
  const recorded = propertyOf(system, saved.property as PropertyId);
  const { path, violations, afterwards, mismatch = null } = runSavedPath(explorable, saved, recorded);
  const violation = mainViolation(violations, saved.property);
  const property = violation === undefined ? recorded : propertyOf(system, violation.property);
  const failing = violation === undefined || mismatch !== null ? [] : path.trace.slice(0, violation.traceIndex + 1);
  const timeline =
    failing.length > 0 && path.states !== undefined
      ? counterexampleTimeline({ ...path, lastIndex: failing.length - 1 }, path.states, system, property)
      : undefined;
  const verdictIfFitting = violation === undefined ? 'FIXED' : 'STILL FAILS';
  return {
    trace: path.trace,
    result: {
      verdict: mismatch === null ? verdictIfFitting : 'DIVERGED',
      id: saved.id,
      property: property.id,
      rule: property.rule,
      clauses: property.clauses,
      recordedDraft: saved.draft,
      draft: system.name,
      recordedSteps: saved.steps,
      steps: failing.length === 0 ? null : registrySteps(failing).length,
      // `seen` explains the violation, `schedule` lists the steps up to it, and `full` lists all steps of the replay.
      seen: afterwards === undefined ? violationLines(property, failing) : [afterwards],
      schedule: scheduleOf(failing),
      diverged: mismatch,
      alsoViolated: violations.filter((other) => other !== violation).map((other) => other.property),
      full: path.steps.map(({ name, observations }, index) => ({
        at: index + 1,
        stimulus: name,
        showed: observations.map(observationLine),
      })),
      ...(timeline && { timeline: { ...timeline, ...(afterwards !== undefined && { goesOn: true }) } }),
    },
  };
}
