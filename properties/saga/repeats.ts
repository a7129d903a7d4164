/** When a call may be repeated under its key: not after the provider has forgotten the key, and not before Retry-After. */

import type { Observation } from '../../model/observation.ts';

export interface KeyTimes {
  /** When the provider forgets the key, if the trace says for how long it remembers keys. */
  readonly expiresAt: number | null;
  /** A line says that the provider has forgotten the key. */
  readonly isForgotten: boolean;
  /** The end of the latest Retry-After. */
  readonly notBefore: number | null;
}

export const NEW_KEY: KeyTimes = { expiresAt: null, isForgotten: false, notBefore: null };

export const isExpired = ({ expiresAt, isForgotten }: KeyTimes, at: number): boolean =>
  isForgotten || (expiresAt !== null && at > expiresAt);

/** The provider remembers a key from the first call under it that it does not refuse. */
export const timesAfterCall = (
  times: KeyTimes,
  at: number,
  lifetime: number | null,
  mayHaveActed: boolean,
): KeyTimes =>
  mayHaveActed && times.expiresAt !== null && !isExpired(times, at)
    ? times
    : { ...NEW_KEY, expiresAt: lifetime === null ? null : at + lifetime };

export const timesAfterAnswer = (
  times: KeyTimes,
  { at, retryAfterMs }: { readonly at: number; readonly retryAfterMs?: number | undefined },
): KeyTimes => (retryAfterMs === undefined ? times : { ...times, notBefore: at + retryAfterMs });

/** Whether verdicts may depend on times from this line on. Before such a line, no property of a saga reads `at`. */
export const setsTimeLimit = (line: Observation): boolean =>
  /** `expires` is the time at which a person's authority for a manual action ends. */
  line.type === 'saga.started'
    ? line.steps.some((step) => step.forgetsKeysAfterMs !== undefined)
    : 'retryAfterMs' in line || 'expires' in line;
