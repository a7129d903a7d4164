/**
 * A violation often shows long after the mistake that has caused it. The *point of no return* of a failing run is its first
 * step after which no good end can be reached. This file finds that step, and the steps that would have avoided it.
 */
import type { Observation } from '../../../model/observation.ts';
import { phraseOfObservation } from '../../../properties/event-words.ts';
import type { PointOfNoReturn } from '../../run/timeline/no-return.ts';
import { stepSentence } from '../counterexamples/step-words.ts';
import { keyOfVector, type StateVector } from '../state/state-vector.ts';
import { type Successor, Successors } from '../successors/successors.ts';
import type { ExplorationContext } from './context.ts';
import { GoodEnds } from './good-ends.ts';
import { type MatchedStep, matchTrace } from './trace-matching.ts';

/** The budgets count steps that are looked at, and not time, so the answer is the same on every computer. */
export interface StepBudgets {
  readonly forMatching: number;
  readonly forGoodEnds: number;
}

/** A context, with the two caches that its searches share. */
interface Searches {
  readonly context: ExplorationContext;
  readonly successors: Successors;
  readonly goodEnds: GoodEnds;
}

const OVER_BUDGET: PointOfNoReturn = { unknown: 'it would take too long to find it' };

/**
 * Finds the point for a simulated run. `trace` goes up to the run's violation, and lacks the observations that the model checker cannot make.
 * The result has the `seq` of the observation at that point and the steps to take `instead`, or it says in `unknown` why there is no point.
 */
export function noReturnOfTrace(
  context: ExplorationContext,
  trace: readonly Observation[],
  budgets: StepBudgets,
): PointOfNoReturn {
  const successors = new Successors(context.space);
  const match = matchTrace(context, successors, trace, budgets.forMatching);
  if (match === undefined) return OVER_BUDGET;
  const unmatched = trace[match.matched];
  if (unmatched !== undefined) {
    const event = `${unmatched.party}: ${phraseOfObservation(unmatched)}`;
    return { unknown: `an exploration of this act alone, without a clock, does not show "${event}" there` };
  }
  const goodEnds = new GoodEnds(context, successors, budgets.forGoodEnds);
  return noReturnOfSteps(match.steps, trace, { context, successors, goodEnds });
}

/** Finds the point on a path of the model checker. `trace` has the observations of these steps. */
export function noReturnOfSteps(
  steps: readonly MatchedStep[],
  trace: readonly Observation[],
  searches: Searches,
): PointOfNoReturn {
  const { goodEnds } = searches;
  for (const [index, { step, before, traceIndex }] of steps.entries()) {
    const isReachableBefore = goodEnds.isReachableFrom(before);
    if (isReachableBefore === undefined) return OVER_BUDGET;
    if (!isReachableBefore && index === 0)
      return { unknown: 'there is none: no schedule of this act ends well under this draft' };
    const isReachableAfter = goodEnds.isReachableAfter(step);
    if (isReachableAfter === undefined) return OVER_BUDGET;
    if (isReachableAfter) continue;
    // A step without observations is reported at the next observation, or at the last one.
    const { seq } = trace[Math.min(traceIndex, trace.length - 1)] as Observation;
    const alternatives = alternativesTo(step, before, searches).map((other) => stepSentence(searches.context, other));
    return { seq, instead: [...new Set(alternatives)] };
  }
  return { unknown: 'there is none: a good end could still be reached when the run ended' };
}

/**
 * Returns the steps that should have come before the fatal one. They begin the shortest paths to a state in which the fatal
 * step is disabled or harmless. If no such path is found within the budget, it returns all steps that keep a good end reachable.
 */
function alternativesTo(fatal: Successor, start: StateVector, searches: Searches): readonly Successor[] {
  const { context, successors, goodEnds } = searches;
  const fatalWords = stepSentence(context, fatal);
  // Another outcome of the same action has other words, and counts as another step.
  const isFatal = (step: Successor) =>
    step.name === fatal.name && step.child === fatal.child && stepSentence(context, step) === fatalWords;
  const keepsGoodEnd = (step: Successor) => goodEnds.isReachableAfter(step) === true;
  const goodStepsFrom = (state: StateVector) =>
    successors.of(state).filter((step) => !isFatal(step) && goodEnds.mayTake(step) && keepsGoodEnd(step));
  const isOutOfDanger = (state: StateVector) =>
    successors.of(state).every((step) => !isFatal(step) || keepsGoodEnd(step));

  // In this breadth-first search, each state carries the first step of the path to it.
  const firstSteps = goodStepsFrom(start);
  const seen = new Set([keyOfVector(start)]);
  let level = firstSteps.map((firstStep) => ({ firstStep, state: firstStep.next }));
  while (level.length > 0 && goodEnds.hasStepsLeft) {
    const safe = level.filter(({ state }) => isOutOfDanger(state));
    if (safe.length > 0) return safe.map(({ firstStep }) => firstStep);
    level = level.flatMap(({ firstStep, state }) =>
      goodStepsFrom(state).flatMap(({ next }) => {
        const key = keyOfVector(next);
        if (seen.has(key)) return [];
        seen.add(key);
        return [{ firstStep, state: next }];
      }),
    );
  }
  return firstSteps;
}
