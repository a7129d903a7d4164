/** This file defines the length of a counterexample, which is what shrinking minimizes. */
import type { Observation } from '../../../model/observation.ts';
import { registrySteps } from '../../../properties/registry-steps.ts';

/** Lengths are compared by their registry steps first, then by their injected faults, and then by the children of their acts. */
export interface CounterexampleLength {
  readonly steps: number;
  readonly faults: number;
  readonly children: number;
}

const FAULT_TYPES: ReadonlySet<string> = new Set(['crashed', 'log.down', 'fault']);

/** A user's own model shows each of its steps as the observation `stepped`, whose field `step` says what kind of step it was. */
const isFault = ({ type, step }: Observation): boolean =>
  FAULT_TYPES.has(type) || (type === 'stepped' && (step === 'fault' || step === 'crash'));

export function lengthOf(traceUpToViolation: readonly Observation[], children: number): CounterexampleLength {
  return {
    steps: registrySteps(traceUpToViolation).length,
    faults: traceUpToViolation.filter(isFault).length,
    children,
  };
}

/** The result is negative if `one` is shorter than `other`. */
export function compareLengths(one: CounterexampleLength, other: CounterexampleLength): number {
  return one.steps - other.steps || one.faults - other.faults || one.children - other.children;
}
