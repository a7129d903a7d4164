/**
 * This file tracks when a call may be retried under its idempotency key: not after the provider has forgotten the key, and not before a
 * Retry-After has ended. `step-facts.ts` keeps one `KeyTimes` for a step and one for its inverse, and SAGA-KEY checks each call against
 * them.
 */

import type { Observation } from '../../model/observation.ts';

export interface KeyTimes {
  /** This is the time at which the provider forgets the key, if the trace says for how long it remembers keys. */
  readonly expiresAt: number | null;
  /** A line says that the provider has forgotten the key. */
  readonly isForgotten: boolean;
  /** This is the time at which the latest Retry-After ends. */
  readonly notBefore: number | null;
}

export const TIMES_OF_UNUSED_KEY: KeyTimes = { expiresAt: null, isForgotten: false, notBefore: null };

export const isKeyExpired = ({ expiresAt, isForgotten }: KeyTimes, at: number): boolean =>
  isForgotten || (expiresAt !== null && at > expiresAt);

/**
 * The provider remembers a key for `lifetime` ms, from the first call that it does not refuse. `mayHaveActed` says that an earlier call was
 * not refused.
 */
export const keyTimesAfterCall = (
  times: KeyTimes,
  at: number,
  lifetime: number | null,
  mayHaveActed: boolean,
): KeyTimes =>
  mayHaveActed && times.expiresAt !== null && !isKeyExpired(times, at)
    ? times
    : { ...TIMES_OF_UNUSED_KEY, expiresAt: lifetime === null ? null : at + lifetime };

export const keyTimesAfterAnswer = (
  times: KeyTimes,
  { at, retryAfterMs }: { readonly at: number; readonly retryAfterMs?: number | undefined },
): KeyTimes => (retryAfterMs === undefined ? times : { ...times, notBefore: at + retryAfterMs });

/**
 * Returns whether verdicts may depend on times from this line on. Before such a line, no property of a saga may read `at`, since the check
 * of recorded traces shares its results between sagas that differ only in their times.
 */
export const setsTimeLimit = (line: Observation): boolean =>
  /** `expires` is the time at which a person's authority for a manual action ends. */
  line.type === 'saga.started'
    ? line.steps.some((step) => step.forgetsKeysAfterMs !== undefined)
    : 'retryAfterMs' in line || 'expires' in line;
