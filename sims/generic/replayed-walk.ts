/**
 * Replays a failure that a search has saved, for `finality replay`. The system may have changed since, so steps are found by name, and a step that
 * has become impossible is left out. Then every continuation without further faults is searched, so that a violation which only comes later is not
 * taken for a fix.
 *
 * A saved step's `shows` is the text of the trace lines that the step produced when it was saved.
 */

import type { Observation } from '../../model/observation.ts';
import type { Property } from '../../properties/property.ts';
import type { ReplayResult } from '../../properties/results/result.ts';
import type { SavedPath, SavedStep } from '../model-checker/explorer/saved-path.ts';
import { runToCompletion } from '../model-checker/slices.ts';
import { observationLine } from '../run/failures/failure.ts';
import {
  counterexampleOf,
  countsAsViolation,
  lassoAfter,
  violatedBy,
  walkAlongLasso,
  walkToViolation,
} from './counterexamples.ts';
import { walkToDeadlock } from './deadlock-verdict.ts';
import { deadlocksIn } from './deadlocks.ts';
import { NO_DEADLOCK } from './no-deadlock.ts';
import { GenericSearch } from './search.ts';
import { Space, spaceOptionsOfSaved } from './space.ts';
import type { GenericSystem } from './system.ts';
import { possibleStepsAt, Walk } from './walk.ts';

const MAX_STATES_AFTERWARDS = 300_000;

export interface WalkedAgain {
  readonly walk: Walk;
  /** The number, counted from 1, of the first step that was impossible or had another effect than the saved one. */
  readonly divergedAt: number | undefined;
}

export function walkAgain(space: Space, schedule: readonly SavedStep[]): WalkedAgain {
  const walk = new Walk(space);
  let divergedAt: number | undefined;
  for (const [index, { step: name, shows }] of schedule.entries()) {
    const steps = possibleStepsAt(space, walk.state).map(({ step }) => step);
    const step =
      steps.find((each) => each.name === name) ?? steps.find((each) => space.moves.steps.sortedName(each) === name);
    if (step !== undefined) walk.take(step);
    if (divergedAt === undefined && (step === undefined || walk.savedSteps().at(-1)?.shows !== shows))
      divergedAt = index + 1;
  }
  return { walk, divergedAt };
}

/**
 * If the order of Sets or keys turns out to matter, the replay is repeated on a model that keeps that order. `keepingOrderOrRethrow` throws any other
 * error on.
 */
export function replayGenericWalk(system: GenericSystem, saved: SavedPath): ReturnType<typeof replayed> {
  try {
    return replayed(system, saved);
  } catch (error) {
    return replayed(system.keepingOrderOrRethrow(error), saved);
  }
}

function replayed(
  system: GenericSystem,
  saved: SavedPath,
): { readonly result: ReplayResult; readonly trace: readonly Observation[] } {
  const recorded = [...system.properties, NO_DEADLOCK].find(({ id }) => id === saved.property) as Property;
  const space = new Space(system.compiled, spaceOptionsOfSaved(saved.setting));
  const { walk } = walkAgain(space, saved.schedule);
  const isDeadlocked = () =>
    recorded === NO_DEADLOCK && walk.violations.some(({ property }) => property === NO_DEADLOCK.id);
  const violated = () =>
    [...violatedBy(system, walk), ...(isDeadlocked() ? [NO_DEADLOCK] : [])].toSorted(
      (a, b) => Number(b === recorded) - Number(a === recorded),
    );
  const isKnown = violated().includes(recorded) || continueToViolation(system, walk, recorded);
  const [property, ...others] = violated();
  const summary = property && counterexampleOf(system, walk, property).summary;
  const { id, rule, clauses } = property ?? recorded;
  const isUndecided = property === undefined && !isKnown;
  const got = `more than ${MAX_STATES_AFTERWARDS} states after the schedule, which only verify can judge`;
  return {
    trace: walk.trace,
    result: {
      verdict: isUndecided ? 'DIVERGED' : property === undefined ? 'FIXED' : 'STILL FAILS',
      id: saved.id,
      property: id,
      rule,
      clauses,
      recordedDraft: saved.draft,
      draft: system.name,
      recordedSteps: saved.steps,
      steps: summary?.steps ?? null,
      seen: summary?.seen ?? [],
      schedule: summary?.schedule ?? [],
      diverged: isUndecided ? { step: saved.schedule.length, expected: 'an end', got } : null,
      alsoViolated: others.map((each) => each.id),
      full: walk.steps.map(({ step, from }, index) => ({
        at: index + 1,
        stimulus: step.name,
        showed: walk.trace.slice(from, walk.steps[index + 1]?.from).map(observationLine),
      })),
      ...(summary?.timeline && { timeline: summary.timeline }),
    },
  };
}

/** Extends the walk to a violation, if one can be reached without faults. Returns false if the search was too large to decide liveness or deadlock. */
function continueToViolation(system: GenericSystem, walk: Walk, recorded: Property): boolean {
  const { space, state } = walk;
  const isLiveness = recorded.kind === 'liveness';
  const limits = { mostStates: MAX_STATES_AFTERWARDS, mostBytes: Number.POSITIVE_INFINITY };
  const search = runToCompletion(
    new GenericSearch(space, { ...limits, faultFreeFrom: state, keepsEdges: isLiveness }).run(),
  );
  const propertyIndex = system.properties.indexOf(recorded);
  if (isLiveness && !search.found.has(propertyIndex)) {
    const lasso = lassoAfter(walk, search, propertyIndex);
    if (lasso !== undefined) return walkAlongLasso(walk, search, lasso, propertyIndex) === walk;
  }
  const deadlocks = recorded === NO_DEADLOCK ? runToCompletion(deadlocksIn(search)) : undefined;
  if (deadlocks !== undefined) return walkToDeadlock(walk, search, deadlocks.nearest) === walk;
  const violation =
    search.found.get(propertyIndex) ?? [...search.found].find(([at]) => countsAsViolation(system, space, at))?.[1];
  if (violation !== undefined) walkToViolation(walk, search, violation);
  return (!isLiveness && recorded !== NO_DEADLOCK) || search.ended === 'complete';
}
