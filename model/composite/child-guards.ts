/** The guards of the child sink: they read its context and the event. */

import type { Verification } from '../names.ts';
import type { ChildEvent } from './child-events.ts';

/** Only `variants/` sets `lost`, `changed`, `effect` and `again`. */
export interface ChildContext {
  /** The TTL is over. Volatile. */
  readonly expired: boolean;
  /** The child cannot post any more, because of a legal stop or because nothing is left to post. */
  readonly unable: boolean;
  /** There is no reservation: it has ended, or none was ever made. */
  readonly lost: boolean;
  /** The pending effect is not the one that was prepared. */
  readonly changed: boolean;
  /** The effect has happened and is not recorded yet. The provider remembers it even if the sink forgets. */
  readonly effect: boolean;
  /** A retry has reserved a second time, under another key. */
  readonly again: boolean;
  /** The outcome of C' per attempt. */
  readonly first: Outcome;
  readonly second: Outcome;
}
type Outcome = 'none' | 'reversed' | 'refused';

export const NOTHING: ChildContext = {
  expired: false,
  unable: false,
  lost: false,
  changed: false,
  effect: false,
  again: false,
  first: 'none',
  second: 'none',
};

export interface Situation {
  readonly event: ChildEvent;
  readonly context: ChildContext;
}

const failed = (code: Verification) => (now: Situation) =>
  now.event.type === 'PREPARE' && now.event.verification === code;
const isRefused = ({ event }: Situation): boolean => 'act' in event && event.act === 'refused';
const isAttempt = (attempt: 1 | 2) => (now: Situation) =>
  now.event.type === 'COMPENSATE' && now.event.attempt === attempt;
const isRefusedAttempt = (attempt: 1 | 2) => (now: Situation) => isAttempt(attempt)(now) && isRefused(now);
export const wasAttempt = (attempt: 1 | 2, outcome: Outcome) => (now: Situation) =>
  isAttempt(attempt)(now) && now.context[attempt === 1 ? 'first' : 'second'] === outcome;

export const CHILD_GUARDS = {
  'failed EF-081': failed('EF-081'),
  'failed EF-040': failed('EF-040'),
  'failed EF-023': failed('EF-023'),
  'failed EF-041': failed('EF-041'),
  'act refused': isRefused,
  'the TTL has expired': ({ context }: Situation): boolean => context.expired,
  'it cannot post': ({ context }: Situation): boolean => context.unable,
  'attempt 1': isAttempt(1),
  'attempt 2': isAttempt(2),
  'attempt 1 is refused': isRefusedAttempt(1),
  'attempt 2 is refused': isRefusedAttempt(2),
  'attempt 1 was reversed': wasAttempt(1, 'reversed'),
  'attempt 2 was reversed': wasAttempt(2, 'reversed'),
  'attempt 1 was refused': wasAttempt(1, 'refused'),
  'attempt 2 was refused': wasAttempt(2, 'refused'),
};
