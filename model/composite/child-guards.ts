/** The context of a child's machine, and the guards that its chart (`child.ts`) refers to by name. */

import type { Verification } from '../names.ts';
import type { ChildEvent } from './child-events.ts';

/** What a child remembers besides its state. Only `variants/` sets `lost`, `changed`, `effect` and `again`. */
export interface ChildContext {
  /** The TTL is over. A crash makes the child forget this. */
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
  /** How the child has answered the first and the second attempt to compensate its effect. */
  readonly first: CompensationResult;
  readonly second: CompensationResult;
}
type CompensationResult = 'none' | 'reversed' | 'refused';

/** The context of a child that has not promised, or whose promise has ended. */
export const INITIAL_CHILD_CONTEXT: ChildContext = {
  expired: false,
  unable: false,
  lost: false,
  changed: false,
  effect: false,
  again: false,
  first: 'none',
  second: 'none',
};

/** The argument that XState passes to a guard. */
export interface ChildGuardArgs {
  readonly event: ChildEvent;
  readonly context: ChildContext;
}

const hasFailedWith = (code: Verification) => (guardArgs: ChildGuardArgs) =>
  guardArgs.event.type === 'PREPARE' && guardArgs.event.verification === code;
const isRefused = ({ event }: ChildGuardArgs): boolean => 'act' in event && event.act === 'refused';
const isAttempt = (attempt: 1 | 2) => (guardArgs: ChildGuardArgs) =>
  guardArgs.event.type === 'COMPENSATE' && guardArgs.event.attempt === attempt;
const isRefusedAttempt = (attempt: 1 | 2) => (guardArgs: ChildGuardArgs) =>
  isAttempt(attempt)(guardArgs) && isRefused(guardArgs);
/** Whether the event repeats this attempt to compensate, which the child has already answered with `outcome`. */
export const repeatsAnsweredCompensation =
  (attempt: 1 | 2, outcome: CompensationResult) => (guardArgs: ChildGuardArgs) =>
    isAttempt(attempt)(guardArgs) && guardArgs.context[attempt === 1 ? 'first' : 'second'] === outcome;

export const CHILD_GUARDS = {
  /** The consume store is down. */
  'failed EF-081': hasFailedWith('EF-081'),
  /** The handle is invalid, or is for another sink, composite or child. */
  'failed EF-040': hasFailedWith('EF-040'),
  /** The staged act is not the one that the handle permits. */
  'failed EF-023': hasFailedWith('EF-023'),
  /** The handle is expired or revoked. */
  'failed EF-041': hasFailedWith('EF-041'),
  'act refused': isRefused,
  'the TTL has expired': ({ context }: ChildGuardArgs): boolean => context.expired,
  'it cannot post': ({ context }: ChildGuardArgs): boolean => context.unable,
  /** The remaining guards are about a request to compensate, which is the first or the second attempt. */
  'attempt 1': isAttempt(1),
  'attempt 2': isAttempt(2),
  'attempt 1 is refused': isRefusedAttempt(1),
  'attempt 2 is refused': isRefusedAttempt(2),
  'attempt 1 was reversed': repeatsAnsweredCompensation(1, 'reversed'),
  'attempt 2 was reversed': repeatsAnsweredCompensation(2, 'reversed'),
  'attempt 1 was refused': repeatsAnsweredCompensation(1, 'refused'),
  'attempt 2 was refused': repeatsAnsweredCompensation(2, 'refused'),
};
