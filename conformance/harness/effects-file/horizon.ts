/**
 * The *horizon* is the time that passes at the end of a run. A program that sleeps before a retry looks just like one that has
 * finished, and only the horizon tells them apart. So a pass says nothing about what the program does later.
 */
import { MINUTE, msOf, SECOND } from './lengths.ts';
import { retryWindowOf } from './lifetimes.ts';
import type { Spec } from './spec.ts';

export const DEFAULT_HORIZON_MS = 10 * MINUTE;
/** For so long an invariant may be false under the clock, unless the file sets `limits.repairMs`. */
const DEFAULT_REPAIR_MS = 30 * SECOND;

/** Under the clock. In real time, the horizon is `limits.repairMs`. */
export const horizonOf = ({ clock, limits }: Spec): number =>
  Math.max(clock === undefined ? DEFAULT_HORIZON_MS : msOf(clock), limits.settleMs, limits.repairMs);

/** The horizon of a wait in the middle of a run. It leaves out the days of a long `clock`, in which keys and holds would expire. */
export const nearHorizonOf = (spec: Spec): number =>
  Math.min(horizonOf(spec), Math.max(DEFAULT_HORIZON_MS, spec.limits.repairMs));

export const repairTimeOf = ({ written }: Spec): number => written.limits?.repairMs ?? DEFAULT_REPAIR_MS;

/**
 * Under the clock, so much time passes before each late retry, and each restart of a script. A lock, a lease or a circuit breaker may
 * have to expire first. The delays stay far below the lifetime of a key, so that the retry is still safe.
 */
export const retryDelaysOf = (spec: Spec): readonly number[] =>
  [61 * SECOND, 6 * MINUTE, 31 * MINUTE].map((ms) => Math.min(ms, horizonOf(spec), retryWindowOf(spec) / 32));
