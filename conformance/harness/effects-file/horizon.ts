/**
 * The *horizon* is the time that passes at the end of a run. A program that sleeps before a retry looks just like one that has
 * finished, and only the horizon tells them apart. So a pass says nothing about what the program does later.
 */
import { MINUTE, msOf } from './lengths.ts';
import type { Spec } from './spec.ts';

export const DEFAULT_HORIZON_MS = 10 * MINUTE;

/** Returns the horizon in ms on the virtual clock. In real time, the horizon is `limits.repairMs`. */
export const horizonOf = ({ clock, limits }: Spec): number =>
  Math.max(clock === undefined ? DEFAULT_HORIZON_MS : msOf(clock), limits.settleMs, limits.repairMs);

/** The horizon of a wait in the middle of a run. It leaves out the days of a long `clock`, in which keys and holds would expire. */
export const nearHorizonOf = (spec: Spec): number =>
  Math.min(horizonOf(spec), Math.max(DEFAULT_HORIZON_MS, spec.limits.repairMs));
