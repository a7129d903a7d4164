/**
 * This file packs the result of one monitor's step into one integer, so that a table of transitions needs no objects. From the lowest
 * bit up, the integer has three flags, the number of the next local state, and the number of the next global state.
 */
import type { MonitorStep } from '../property.ts';

export type MonitorTransition = number;

/** This is any combination of the three flags below, which are the verdicts of the step. */
export type VerdictFlags = number;
export const EXERCISED: VerdictFlags = 1;
export const VIOLATED: VerdictFlags = 2;
export const UNJUDGED: VerdictFlags = 4;

const FLAG_BITS = 3;
const LOCAL_BITS = 7;
const GLOBAL_BITS = 20;
export const MAX_LOCAL_STATES: number = 1 << LOCAL_BITS;
export const MAX_GLOBAL_STATES: number = 1 << GLOBAL_BITS;

export function monitorTransition(
  step: MonitorStep<unknown, unknown>,
  global: number,
  local: number,
): MonitorTransition {
  const flags =
    (step.exercised === true ? EXERCISED : 0) |
    (step.violated === true ? VIOLATED : 0) |
    (step.unjudged === true ? UNJUDGED : 0);
  return flags | (local << FLAG_BITS) | (global << (FLAG_BITS + LOCAL_BITS));
}

export const flagsOf = (transition: MonitorTransition): VerdictFlags => transition & ((1 << FLAG_BITS) - 1);
export const nextLocal = (transition: MonitorTransition): number => (transition >>> FLAG_BITS) & (MAX_LOCAL_STATES - 1);
export const nextGlobal = (transition: MonitorTransition): number => transition >>> (FLAG_BITS + LOCAL_BITS);
