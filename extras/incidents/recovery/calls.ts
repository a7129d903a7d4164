/** The calls of a step, or of its inverse, by their keys, and what each entry changes about them. */
import type { ObservationOf } from '../../../model/observation.ts';
import { type OpenOutcome, outcomeOf } from '../../../model/saga/observations.ts';
import type { Entry } from './entry.ts';

/** What is known of the call under one key. */
export interface Call {
  /** Null: the intention is in the journal, and no call. */
  readonly key: string | null;
  readonly firstAt: number;
  readonly lastAt: number;
  readonly times: number;
  /** `timed out`: the orchestrator has given up waiting. An effect that an oracle saw does not tell it the outcome. */
  readonly is: 'unanswered' | 'timed out' | 'done' | 'not done';
  /** It was answered with a failure, and has not worked since. */
  readonly hasFailed?: boolean;
  /** How many of its `times` were answered with a failure. */
  readonly refusals?: number;
  readonly reason?: string;
  /** The last answer that settled nothing. */
  readonly lastAnswer?: OpenOutcome;
  /** The provider has stored an error under the key. */
  readonly isSpent?: boolean;
  /** A line says that the provider has forgotten the key. */
  readonly isForgotten?: boolean;
  /** The end of its Retry-After. */
  readonly notBefore?: number;
  /** The latest repeat at a time when an earlier call may have acted. */
  readonly repeat?: { readonly at: number; readonly previousAt: number; readonly isForgotten: boolean };
}

export const isOpen = ({ is }: Call): boolean => is === 'unanswered' || is === 'timed out';

/** Whether the outcome of a call is unknown to the orchestrator. What is known to have happened needs no answer. */
export const isUnresolved = (calls: readonly Call[], isSeen: boolean): boolean =>
  calls.some(({ is }) => is === 'timed out' || (is === 'unanswered' && !isSeen));

export function timedOut(calls: readonly Call[], at: number): readonly Call[] {
  const index = calls.findLastIndex(({ is }) => is === 'unanswered');
  const call = calls[index];
  if (call !== undefined) return calls.with(index, { ...call, is: 'timed out' });
  return calls.length === 0 ? [{ key: null, firstAt: at, lastAt: at, times: 1, is: 'timed out' }] : calls;
}

export function called(calls: readonly Call[], key: string | null, at: number, times = 1): readonly Call[] {
  /** An intention without a key is that of the call that follows it. */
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

/** The answer is to the call under its key, or else to the last one that has none. */
export function answered(
  calls: readonly Call[],
  is: Call['is'],
  { observation: { at }, details }: Entry,
): readonly Call[] {
  const { key, reason } = details;
  const index = calls.findLastIndex((call) => (key === undefined ? isOpen(call) : call.key === key));
  const call = calls[index] ?? (calls.length === 0 ? undefined : calls.at(-1));
  const refusals = (call?.refusals ?? 0) + (is === 'not done' ? 1 : 0);
  const answer = { is, hasFailed: is === 'not done', refusals, ...(reason && { reason }) };
  if (call === undefined) return [{ key: key ?? null, firstAt: at, lastAt: at, times: 0, ...answer }];
  if (index === -1) return call.is === 'done' ? calls : calls.with(-1, { ...call, ...answer });
  /** Faster than a spread, and every answer comes here. */
  const updated: Partial<Call> = {};
  return calls.with(index, Object.assign(updated, call, answer));
}

/** After any answer. An error and a busy key leave the outcome unknown, and a 429 speaks about one call only. */
export function heard(
  calls: readonly Call[],
  answer: ObservationOf<'step.answered' | 'inverse.answered'>,
  entry: Entry,
): readonly Call[] {
  const outcome = outcomeOf(answer);
  if (outcome === 'ok' || outcome === 'in part') return answered(calls, 'done', entry);
  const after = answered(calls, 'not done', entry);
  return after.map((call, index) => {
    if (call === calls[index]) return call;
    const { refusals = 0, hasFailed = false, is }: Partial<Call> = calls[index] ?? {};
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
