/**
 * A path is a sequence of steps from the initial state, in the form that reports need: with names, and with its trace. The search knows an
 * observation only by an id, and `pathOfSteps` has the observer turn those ids into full observations.
 */
import type { Observation } from '../../../model/observation.ts';
import { registrySteps } from '../../../properties/registry-steps.ts';
import type { ModelWithinBounds } from '../assembly.ts';
import type { StateVector } from '../state/state-vector.ts';
import type { StateSpace } from '../successors/state-space.ts';
import type { ActionLabel, Successor } from '../successors/successors.ts';

export interface PathStep extends ActionLabel {
  readonly observations: readonly Observation[];
}

export interface TracedPath {
  readonly steps: readonly PathStep[];
  /** The prologue of each composite, and then the observations of all steps. An observation's `seq` is its index here. */
  readonly trace: readonly Observation[];
  /** The index in the trace of the observation that completes the violation, or else of the last observation. */
  readonly lastIndex: number;
  /** The number of registry steps up to that observation. */
  readonly length: number;
  /** A path that comes from a simulated run, or from another thread, has no states. */
  readonly states?: PathStates;
}

export interface PathStates {
  readonly space: StateSpace;
  /** The initial state, and then the state after each step. */
  readonly vectors: readonly StateVector[];
  readonly nameOf: ModelWithinBounds['nameOf'];
}

/** `violationIndex` is the index in the trace of the observation that completes a violation, if one does. */
export function pathOfSteps(
  space: StateSpace,
  successors: readonly Successor[],
  nameOf: ModelWithinBounds['nameOf'],
  violationIndex?: number,
): TracedPath {
  const { observer } = space.assembly;
  // An assembly without monitors makes no observations, so its trace is empty.
  if (observer === undefined) {
    const steps = successors.map(({ name, child }) => ({ name, child, observations: [] }));
    return { steps, trace: [], lastIndex: -1, length: 0 };
  }
  const trace = Array.from({ length: space.machines.compositeCount }, (_, composite) =>
    observer.observation(observer.prologue, composite, undefined, composite),
  );
  const steps = successors.map((step): PathStep => {
    const firstIndex = trace.length;
    for (const { id, child, composite } of step.observations)
      trace.push(observer.observation(id, trace.length, child === null ? undefined : nameOf(child), composite));
    return { name: step.name, child: step.child, observations: trace.slice(firstIndex) };
  });
  const lastIndex = violationIndex ?? trace.length - 1;
  const states = { space, vectors: [space.initial, ...successors.map(({ next }) => next)], nameOf };
  return { steps, trace, lastIndex, length: registrySteps(trace.slice(0, lastIndex + 1)).length, states };
}

/** Returns the trace up to and including the violation. */
export const traceToViolation = ({ trace, lastIndex }: TracedPath): readonly Observation[] =>
  trace.slice(0, lastIndex + 1);
