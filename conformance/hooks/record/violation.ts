/**
 * A *violation* is a duty that the hooks have broken: which hook is to blame, a code for the kind of bug, and what was seen. For example:
 *
 *     { hook: 'post', code: 'hooks/twice', saw: 'post(key-1) returned "done", and the books have 2 effects for that key. …' }
 *
 * `judge.ts` and `judge-changes.ts` find violations. The report looks its fix up by the code.
 */

import type { Circumstances } from '../../../properties/results/reasons/hooks.ts';
import type { Reason, ReasonCode } from '../../../properties/results/reasons/index.ts';
import { type Thrown, thrownText } from '../../io/thrown.ts';
import type { Hooks } from '../../kit/sink/hooks.ts';
import { hookNameOfCall } from './calls.ts';
import type { CallRecord, Order } from './facts.ts';

/** The kinds of bugs. `properties/results/reasons/hooks.ts` lists and explains them. */
export type ViolationCode = Extract<ReasonCode, `hooks/${string}`>;

export interface HookViolation {
  /** The hook that the vendor should repair. */
  readonly hook: keyof Hooks;
  readonly code: ViolationCode;
  /** What was seen and what was expected, with the values, as the report prints it. */
  readonly saw: string;
  /** The words with which the message of a wrong balance begins, such as "After a restart". */
  readonly moment?: string;
  /** The exception, if the hook has thrown one. */
  readonly thrown?: Thrown;
  /** Whether the hook has moved too much money or too little, if the books show that. */
  readonly moved?: Circumstances['moved'] | undefined;
  /** The balance lags, so a job moves the money. */
  readonly isLeftToJob?: boolean;
  /** The hold is longer than the longest delay of a timer, and has ended at once. */
  readonly overflowsTimer?: boolean;
  /** What is wrong, if that is not the payer's three sums. */
  readonly books?: Circumstances['books'] | undefined;
  /** An invariant has found the violation. A broken invariant stays broken, so no control run can tell anything more. */
  readonly isOfInvariant?: true;
}

/** The hook to blame, and the code to report, if the calls that follow show any violation. */
export type SuspectedBug = Pick<HookViolation, 'hook' | 'code' | 'overflowsTimer'>;

/** The id of the rule that a report names for each hook. */
export const RULE_OF_HOOK = {
  reserve: 'HOOK-RESERVE',
  post: 'HOOK-POST',
  release: 'HOOK-RELEASE',
  lookUp: 'HOOK-LOOKUP',
  reverse: 'HOOK-REVERSE',
} as const satisfies Record<keyof Hooks, string>;

export const HOOK_RULES: Readonly<Record<(typeof RULE_OF_HOOK)[keyof Hooks], string>> = {
  'HOOK-RESERVE': 'reserve makes one hold for a key, of its act and for as long as asked, and says only what is so.',
  'HOOK-POST': 'post makes one effect for a key, of its act and out of its hold, and says only what is so.',
  'HOOK-RELEASE':
    'release ends the hold of its key and no other. It is done only if no hold is left, and none can come.',
  'HOOK-LOOKUP': 'lookup changes nothing. It is done only if the effect exists, and absent only if it does not.',
  'HOOK-REVERSE': 'reverse undoes the effect of its parent once for a key, by its own act, and says only what is so.',
};

/** Returns the call as a report names it, such as `post(key-1)`. */
export const callText = (called: CallRecord): string => `${hookNameOfCall(called)}(${called.order.name})`;

/**
 * True if the call has not done its work at all, as opposed to doing something wrong. A request that the relay has damaged looks like that
 * too.
 */
export const isFailureOfCall = ({ code }: HookViolation): boolean =>
  ['hooks/throws', 'hooks/never-clear', 'hooks/key-shared', 'hooks/refused-without-reason'].includes(code);

/**
 * Returns the violation with the hook to repair. The post of a reversal (an order with a `parent`) is the hook `reverse`. If there is a suspect, its
 * hook and code replace those of the violation, with two exceptions: no earlier call explains a changed act, and an exception that the suspect itself
 * has thrown says more than the suspect's code.
 */
export function withBlame(
  violation: HookViolation,
  order: Order | undefined,
  suspect: SuspectedBug | undefined,
): HookViolation {
  const hook = order?.parent !== undefined && violation.hook === 'post' ? 'reverse' : violation.hook;
  if (suspect === undefined || violation.code === 'hooks/other-act') return { ...violation, hook };
  return violation.code === 'hooks/throws' && suspect.hook === hook
    ? { ...violation, hook }
    : { ...violation, ...suspect };
}

/** Begins the message with the preface of the order, which is a sentence such as where its call was paused. */
export const withPreface = (violation: HookViolation, order: Order | undefined): HookViolation =>
  order?.preface === undefined ? violation : { ...violation, saw: `${order.preface}. ${violation.saw}` };

/**
 * Returns the violation as a result stores it: a `Reason` is the code with the `facts` by which a report chooses its advice. `events` are the indexes of the
 * events that the report shows.
 */
export function reasonFor(violation: HookViolation, circumstances: Circumstances, events: readonly number[]): Reason {
  const { hook, code, thrown, moved, books, isLeftToJob, overflowsTimer } = violation;
  const exception = code === 'hooks/throws' && {
    exception: thrown ? thrownText(thrown) : '',
    stack: thrown?.stack.join(', ') ?? '',
  };
  const job = isLeftToJob === true && { job: 'not interrupted' };
  const timer = overflowsTimer === true && { timer: 'overflows' };
  const facts = {
    hook,
    ...exception,
    ...job,
    ...timer,
    ...circumstances,
    ...(moved && { moved }),
    ...(books && { books }),
  };
  return { code, facts, events };
}
