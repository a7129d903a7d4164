/**
 * The search remembers only the states on the path to a violation, and under symmetry only their sorted representatives.
 * This file finds the steps again. It starts from the real initial state, and each time picks a successor whose sorted form
 * is the next remembered state. So the result is a real path, on which every child keeps its name.
 */
import { hasProperty } from '../../../properties/property-set.ts';
import type { ModelWithinBounds } from '../assembly.ts';
import { AT_END_OF_TRACE, type Observer, WITHIN_TRACE } from '../observer.ts';
import { representativeOf, sortedOrderOf, usesSymmetry } from '../reductions/symmetry.ts';
import type { SearchViolation } from '../search/result.ts';
import { areEqual } from '../state/int-arrays.ts';
import { fieldOfChild, type StateVector } from '../state/state-vector.ts';
import type { StateSpace } from '../successors/state-space.ts';
import { type StepObservation, type Successor, successorsOf } from '../successors/successors.ts';
import { pathOfSteps, type TracedPath } from './path.ts';

/** `askedForSymmetry` is the option `symmetry` of the search that has found the violation. */
export function pathToViolation(
  space: StateSpace,
  violation: SearchViolation,
  askedForSymmetry: boolean,
  nameOf: ModelWithinBounds['nameOf'],
): TracedPath {
  const { observer } = space.assembly;
  const symmetry = usesSymmetry(space.assembly, askedForSymmetry);
  const steps: Successor[] = [];
  const lastState = (): StateVector => steps.at(-1)?.next ?? space.initial;
  for (const target of violation.states.slice(1)) {
    const leadsToTarget = ({ next }: Successor) => areEqual(symmetry ? representativeOf(next) : next, target);
    const candidates = stepsWhere(space, lastState(), leadsToTarget);
    const step = shortestOf(candidates, ({ observations }) => lengthOf(observer, observations, WITHIN_TRACE));
    if (step === undefined)
      throw new RangeError(`no step leads to state ${steps.length + 1} of a path to ${violation.id}`);
    steps.push(step);
  }
  if (violation.kind === 'state' || observer === undefined) return pathOfSteps(space, steps, nameOf);

  // The violating step is not remembered either. The monitors tell which of the next steps it is.
  const earlier = steps.flatMap(({ observations }) => observations);
  const violationsWith = ({ observations }: Successor) =>
    violationIndexes(observer, violation.id, [...earlier, ...observations]);
  const upToViolation = (step: Successor): readonly StepObservation[] => {
    const index = violationsWith(step).find((each) => each >= earlier.length);
    return index === undefined ? [] : step.observations.slice(0, index - earlier.length + 1);
  };
  const violating = stepsWhere(space, lastState(), (step) => upToViolation(step).length > 0);
  const last = shortestOf(violating, (step) => lengthOf(observer, upToViolation(step), AT_END_OF_TRACE));
  if (last === undefined) throw new RangeError(`the last step of a path to ${violation.id} does not violate it`);
  const prologues = space.machines.compositeCount;
  return pathOfSteps(space, [...steps, last], nameOf, prologues + (violationsWith(last)[0] as number));
}

/**
 * Returns the steps from a state that pass a test. An order reaches the legs one after the other, and a monitor may
 * remember which came first. So the search, which has expanded the sorted state, may have taken a step that the unsorted
 * state does not have. Such a step is computed in the sorted state, and its children are then given their own indexes back.
 */
function stepsWhere(space: StateSpace, state: StateVector, test: (step: Successor) => boolean): readonly Successor[] {
  const found = successorsOf(space, state).filter(test);
  if (found.length > 0) return found;
  const sortedOrder = sortedOrderOf(state);
  return successorsOf(space, representativeOf(state))
    .map((step) => withChildrenRenamed(step, sortedOrder))
    .filter(test);
}

/** Child `n` of the step becomes child `newIndexes[n]`. */
function withChildrenRenamed(step: Successor, newIndexes: readonly number[]): Successor {
  const renamed = (child: number | null): number | null => (child === null ? null : (newIndexes[child] as number));
  const next = step.next.slice();
  for (const [child, newIndex] of newIndexes.entries())
    next[fieldOfChild(newIndex)] = step.next[fieldOfChild(child)] as number;
  const observations = step.observations.map((observation) => ({ ...observation, child: renamed(observation.child) }));
  return { ...step, child: renamed(step.child), observations, next };
}

/** Runs the monitors over the observations of a path, and returns the indexes of those that violate the property. */
function violationIndexes(
  observer: Observer,
  property: string,
  observations: readonly StepObservation[],
): readonly number[] {
  const propertyIndex = observer.properties.indexOf(property);
  const memoryOfComposite: number[] = [];
  const memoryOfChild: number[] = [];
  return observations.flatMap(({ id, child, composite }, index) => {
    const localMemory = child === null ? 0 : (memoryOfChild[child] ?? 0);
    const result = observer.step(memoryOfComposite[composite] ?? observer.initialMemory, localMemory, id);
    memoryOfComposite[composite] = result.globalMemory;
    if (child !== null) memoryOfChild[child] = result.localMemory;
    return hasProperty(result.violated, propertyIndex) ? [index] : [];
  });
}

/** Returns the number of registry steps that these observations count as. `isEndOfTrace` says that no observation follows them. */
function lengthOf(
  observer: Observer | undefined,
  observations: readonly StepObservation[],
  isEndOfTrace: boolean,
): number {
  const recorded = observations.map(({ id, child, composite }) => ({ id, isAboutChild: child !== null, composite }));
  return observer?.countRegistrySteps(recorded, isEndOfTrace) ?? 0;
}

const shortestOf = (steps: readonly Successor[], length: (step: Successor) => number): Successor | undefined =>
  steps.toSorted((a, b) => length(a) - length(b))[0];
