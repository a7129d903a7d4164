/**
 * A situation is the state of a child together with its log, its provider and its timers, at one moment of a script. Situations are immutable, and the search
 * recognises equal ones by `situationKey`.
 */

import type { LogAccess } from '../../../model/outputs.ts';
import type { ChildOutcome, VectorStep } from '../../../properties/results/result.ts';

export type VectorFault = Extract<VectorStep, { readonly do: 'fault' }>['fault'];

export interface ChildTimer {
  readonly isRunning: boolean;
  /** For `retry`, the latest moment at which it may fire. Always 0 for `hold_limit`, whose length a sink chooses. */
  readonly dueInMs: number;
}

export interface ChildSituation {
  /** The number of the state in the child's table. */
  readonly state: number;
  readonly timers: Readonly<Record<string, ChildTimer>>;
  /** The access to the log that the child has begun, and that has no reply yet. */
  readonly logAccess: LogAccess | null;

  readonly log: ChildOutcome['log'];
  readonly isLogAway: boolean;
  /** The fault that waits for a call of the child. */
  readonly fault: VectorFault | null;
  readonly isRevoked: boolean;
  readonly hasAnotherActStaged: boolean;
  /** Since its promise, the child was told to abort, or the log was away. The contract then lets it write ABORT before its timer fires. */
  readonly mayAbortEarly: boolean;

  readonly hasEverReserved: boolean;
  readonly isReserved: boolean;
  readonly hasPromised: boolean;
  /** How often the child has posted. 2 stands for any greater number too. */
  readonly posts: number;
  readonly hasPostedAnotherAct: boolean;
  /** The child has found that it cannot post. */
  readonly hasGivenUp: boolean;
  /** The first message that the child has sent and that the wire lacks. */
  readonly missingMessage: string | null;
}

export const situationAtStart = (state: number): ChildSituation => ({
  state,
  timers: {},
  logAccess: null,
  log: 'EMPTY',
  isLogAway: false,
  fault: null,
  isRevoked: false,
  hasAnotherActStaged: false,
  mayAbortEarly: false,
  hasEverReserved: false,
  isReserved: false,
  hasPromised: false,
  posts: 0,
  hasPostedAnotherAct: false,
  hasGivenUp: false,
  missingMessage: null,
});

/** Returns a key that is equal for equal situations. It relies on the order of the fields, so make each situation as a changed copy of an earlier one. */
export function situationKey(situation: ChildSituation): string {
  const { timers, logAccess } = situation;
  let key = logAccess === null ? '' : JSON.stringify(logAccess);
  for (const name of Object.keys(timers).sort()) key += ` ${name} ${timers[name]?.isRunning} ${timers[name]?.dueInMs}`;
  for (const value of Object.values(situation)) if (typeof value !== 'object' || value === null) key += `,${value}`;
  return key;
}

export const withTimer = (before: ChildSituation, name: string, timer: ChildTimer): ChildSituation => ({
  ...before,
  timers: { ...before.timers, [name]: timer },
});

export const runningTimers = ({
  timers,
}: ChildSituation): readonly { readonly name: string; readonly dueInMs: number }[] =>
  Object.entries(timers).flatMap(([name, { isRunning, dueInMs }]) => (isRunning ? [{ name, dueInMs }] : []));

export const hasOpenPromise = ({ hasPromised, isReserved, hasGivenUp }: ChildSituation): boolean =>
  hasPromised && isReserved && !hasGivenUp;

/** The contract lets a child that cannot post keep or release its reservation, so such a child has two outcomes. */
function childOutcomesOf(situation: ChildSituation): readonly ChildOutcome['child'][] {
  const { posts, hasPostedAnotherAct, isReserved, hasGivenUp, hasEverReserved, hasPromised } = situation;
  if (posts > 1) return ['posted twice'];
  if (posts === 1) return [hasPostedAnotherAct ? 'posted another act' : 'posted'];
  if (isReserved && !hasPromised) return ['leaked'];
  if (isReserved) return hasGivenUp ? ['reserved', 'released'] : ['reserved'];
  if (!hasEverReserved) return ['never reserved'];
  return [hasPromised ? 'released' : 'withdrawn'];
}

export const outcomesOf = (situation: ChildSituation): readonly ChildOutcome[] =>
  childOutcomesOf(situation).map((child) => ({ child, log: situation.log }));

export const outcomeKey = ({ child, log }: ChildOutcome): string => `${child}, ${log}`;

export const isOutcomeAmong = (outcome: ChildOutcome, outcomes: readonly ChildOutcome[]): boolean =>
  outcomes.some((each) => outcomeKey(each) === outcomeKey(outcome));
