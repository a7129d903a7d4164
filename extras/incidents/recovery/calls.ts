/**
 * These functions track the calls of one step, or of its inverse, with one `KeyedCall` for each idempotency key. `saga-record.ts` calls them for each
 * entry of the journal, and each returns a new list. For example, two calls under one key and a timeout give one `KeyedCall` with `times: 2` and `is:
 * 'timed out'`.
 *
 * `outcomeOfSagaAnswer` classifies a provider's response. The outcome `in part` means that only a part of the step has taken effect.
 */
import type { ObservationOf } from '../../../model/observation.ts';
import { type IndefiniteOutcome, outcomeOfSagaAnswer } from '../../../model/saga/observations.ts';
import type { JournalEntry } from './entry.ts';

/** A `KeyedCall` sums up all tries under one key. `saga-view.ts` copies most of its fields into the result, so they keep their names. */
export interface KeyedCall {
  /** The key is null if no entry has named one, as for an intent without a key. */
  readonly key: string | null;
  readonly firstAt: number;
  readonly lastAt: number;
  /** This counts the tries. It is 0 if the journal has only the intent to call. */
  readonly times: number;
  /** `timed out` means that the orchestrator has given up waiting, or got an unclear response. A real effect in the trace does not change this. */
  readonly is: 'unanswered' | 'timed out' | 'done' | 'not done';
  /** The call has got a failure as its response, and has not succeeded since. */
  readonly hasFailed?: boolean;
  /** This counts the tries that have failed, were throttled, or that a status query has shown to be without effect. */
  readonly refusals?: number;
  readonly reason?: string;
  /** This is the last response that left the outcome open. */
  readonly lastAnswer?: IndefiniteOutcome;
  /** The provider has stored an error under the key, and will return that error to every retry. */
  readonly isSpent?: boolean;
  /** A line says that the provider has forgotten the key. */
  readonly isForgotten?: boolean;
  /** This is the time at which the call's Retry-After ends. */
  readonly notBefore?: number;
  /** This is the latest retry that was made while an earlier try may have acted. */
  readonly repeat?: { readonly at: number; readonly previousAt: number; readonly isForgotten: boolean };
}

export const isOpen = ({ is }: KeyedCall): boolean => is === 'unanswered' || is === 'timed out';

/**
 * Returns whether the outcome of some call is unknown. `isEffectShown` says that the trace shows the real effect, which settles an
 * unanswered call.
 */
export const hasUnknownOutcome = (calls: readonly KeyedCall[], isEffectShown: boolean): boolean =>
  calls.some(({ is }) => is === 'timed out' || (is === 'unanswered' && !isEffectShown));

/** Marks the last unanswered call as timed out. If the journal has shown no call at all, the timeout itself proves one. */
export function withTimeout(calls: readonly KeyedCall[], at: number): readonly KeyedCall[] {
  const index = calls.findLastIndex(({ is }) => is === 'unanswered');
  const call = calls[index];
  if (call !== undefined) return calls.with(index, { ...call, is: 'timed out' });
  return calls.length === 0 ? [{ key: null, firstAt: at, lastAt: at, times: 1, is: 'timed out' }] : calls;
}

/** Notes a try under `key`, or with `times = 0` only the intent to call. */
export function withTry(calls: readonly KeyedCall[], key: string | null, at: number, times = 1): readonly KeyedCall[] {
  /** An intent without a key belongs to the call that follows it. */
  const known = calls.findIndex((call) => call.key === key || (call.key === null && call.times === 0));
  const call = calls[known];
  if (call === undefined) return [...calls, { key, firstAt: at, lastAt: at, times, is: 'unanswered' }];
  /** The same key has one effect, so a call that is done stays done. */
  const is = call.is === 'done' ? 'done' : 'unanswered';
  const mayHaveActed = times > 0 && call.times > (call.refusals ?? 0);
  const repeat = { at, previousAt: call.lastAt, isForgotten: call.isForgotten === true };
  return calls.with(known, {
    ...call,
    key,
    lastAt: at,
    times: call.times + times,
    is,
    ...(mayHaveActed && { repeat }),
  });
}

/** Sets the status `is` of the call that a response belongs to. That is the call with the entry's key, or else the last open call. */
export function withCallStatus(
  calls: readonly KeyedCall[],
  is: KeyedCall['is'],
  { observation: { at }, details }: JournalEntry,
): readonly KeyedCall[] {
  const { key, reason } = details;
  const index = calls.findLastIndex((call) => (key === undefined ? isOpen(call) : call.key === key));
  const call = calls[index] ?? (calls.length === 0 ? undefined : calls.at(-1));
  const refusals = (call?.refusals ?? 0) + (is === 'not done' ? 1 : 0);
  const answer = { is, hasFailed: is === 'not done', refusals, ...(reason && { reason }) };
  if (call === undefined) return [{ key: key ?? null, firstAt: at, lastAt: at, times: 0, ...answer }];
  if (index === -1) return call.is === 'done' ? calls : calls.with(-1, { ...call, ...answer });
  /** `Object.assign` is faster than a spread, and every response passes through here. */
  const updated: Partial<KeyedCall> = {};
  return calls.with(index, Object.assign(updated, call, answer));
}

/** Applies a provider's response. A server error or "busy" leaves the outcome unknown, and a 429 (`throttled`) refuses only one try. */
export function withResponse(
  calls: readonly KeyedCall[],
  answer: ObservationOf<'step.answered' | 'inverse.answered'>,
  entry: JournalEntry,
): readonly KeyedCall[] {
  const outcome = outcomeOfSagaAnswer(answer);
  if (outcome === 'ok' || outcome === 'in part') return withCallStatus(calls, 'done', entry);
  const after = withCallStatus(calls, 'not done', entry);
  /** `withCallStatus` has replaced one call and marked it as failed. For an unclear response, that mark is corrected here. */
  return after.map((call, index) => {
    if (call === calls[index]) return call;
    const { refusals = 0, hasFailed = false, is }: Partial<KeyedCall> = calls[index] ?? {};
    const noted = {
      ...call,
      ...(answer.stored === true && { isSpent: true }),
      ...(answer.retryAfterMs !== undefined && { notBefore: answer.at + answer.retryAfterMs }),
    };
    if (outcome === 'failed') return noted;
    if (is === 'done') return { ...noted, is, refusals, hasFailed };
    const inconclusive = { ...noted, hasFailed, lastAnswer: outcome };
    if (outcome !== 'throttled') return { ...inconclusive, is: 'timed out', refusals };
    return { ...inconclusive, is: refusals + 1 < call.times ? 'timed out' : 'not done' };
  });
}
