/**
 * The duties of hooks, as functions of what was called, what was answered and what the books hold.
 *
 * Hooks with their own books and no `list` are judged by their responses alone. Retries of a `post` must give the same reference, and a
 * `post` after `release` must not be done, which `expectReleased` in `steps.ts` tries.
 * If a post fails and nothing shows whether its hold existed, both `reserve` and `post` are named.
 */

import type { Circumstances } from '../../../properties/results/reasons/hooks.ts';
import type { Reason, ReasonCode } from '../../../properties/results/reasons/index.ts';
import { type Thrown, thrownText } from '../../io/thrown.ts';
import { asText } from '../../io/values.ts';
import { type HookName, type Hooks, hookFor } from '../../kit/sink/hooks.ts';
import {
  type CallRecord,
  type Change,
  type CompletedCall,
  type Count,
  type History,
  nameOf,
  type Order,
} from './history.ts';

export type Code = Extract<ReasonCode, `hooks/${string}`>;

export interface Violation {
  readonly hook: keyof Hooks;
  readonly code: Code;
  /** With the values that show it. */
  readonly saw: string;
  readonly thrown?: Thrown;
  readonly moved?: Circumstances['moved'] | undefined;
  /** An invariant has found it. That stays broken, so no control run can tell anything. */
  readonly isOfInvariant?: true;
}

/** A hook, and what it has done wrong if a later call fails. */
export type Suspect = Pick<Violation, 'hook' | 'code'>;

export const RULE_OF = {
  reserve: 'HOOK-RESERVE',
  post: 'HOOK-POST',
  release: 'HOOK-RELEASE',
  lookUp: 'HOOK-LOOKUP',
  reverse: 'HOOK-REVERSE',
} as const satisfies Record<keyof Hooks, string>;

export const HOOK_RULES: Readonly<Record<(typeof RULE_OF)[keyof Hooks], string>> = {
  'HOOK-RESERVE': 'reserve makes one hold for a key, of its act and for as long as asked, and says only what is so.',
  'HOOK-POST': 'post makes one effect for a key, of its act and out of its hold, and says only what is so.',
  'HOOK-RELEASE':
    'release ends the hold of its key and no other. It is done only if no hold is left, and none can come.',
  'HOOK-LOOKUP': 'lookup changes nothing. It is done only if the effect exists, and absent only if it does not.',
  'HOOK-REVERSE': 'reverse undoes the effect of its parent once for a key, by its own act, and says only what is so.',
};

export const PHASE_AFTER = { reserve: 'held', post: 'posted', release: 'released', lookUp: 'posted' } as const;

const callText = (called: CallRecord): string => `${nameOf(called)}(${called.order.name})`;

function counted({ held, posted }: Count): string {
  const some = (count: number | undefined, noun: string): readonly string[] =>
    count === undefined ? [] : [`${count || 'no'} ${noun}${count > 1 ? 's' : ''}`];
  return `the books have ${[...some(held, 'hold'), ...some(posted, 'effect')].join(' and ')} for that key`;
}

/**
 * What a call has done at the provider. If several calls of its key were open, a request is wrong only if none of them may send it.
 * `compared`: the members of the act that the provider keeps.
 */
export function judgeChanges(called: CallRecord, compared: readonly string[]): Violation | undefined {
  for (const request of called.sent) {
    const violationBy = (sender: CallRecord): Violation | undefined =>
      request.changes
        .map((change) => judgeChange(sender, change, compared))
        .find((violation) => violation !== undefined);
    const violation = violationBy(called);
    if (violation !== undefined && request.otherSenders.every(violationBy)) return violation;
  }
  return undefined;
}

function judgeChange(
  called: CallRecord,
  { entry, to, isOwn }: Change,
  compared: readonly string[],
): Violation | undefined {
  const { hook, order } = called;
  const { call, phase } = order;
  if (!isOwn)
    return { hook, code: 'hooks/wrong-thing', saw: `${callText(called)} changed what belongs to another key` };
  /** A post that has answered unknown may go on in the background. */
  if (hook === 'lookUp' && phase === 'posting') return undefined;
  if (hook === 'lookUp' || (to === 'stands' && hook !== 'post')) {
    const saw = `${callText(called)} ${to === 'stands' ? 'made the effect' : 'changed a hold'}`;
    return { hook, code: 'hooks/wrong-step', saw };
  }
  if (hook === 'release' || to === 'gone') return undefined;
  if (order.parent !== undefined && entry.reverses === undefined)
    return { hook, code: 'hooks/wrong-step', saw: 'reverse made a hold or a charge, and no refund' };
  for (const name of compared) {
    const [is, wanted] = [asText(entry.fields[name]), asText(call.act[name])];
    if (is !== wanted && !(name === 'currency' && is?.toUpperCase() === wanted))
      return { hook, code: 'hooks/other-act', saw: `${name} is "${is}" at the provider, and "${wanted}" in the act` };
  }
  if (hook !== 'reserve' || (entry.lastsMs ?? call.holdMs) >= call.holdMs) return undefined;
  const saw = `the hold lasts ${(entry.lastsMs ?? 0) / 1000} s, and ${call.holdMs / 1000} s were asked for`;
  return { hook, code: 'hooks/hold-ends-early', saw };
}

/** `mayLag`: a service is not blamed for what its own provider has not told it. */
export function judgeResponse(called: CallRecord, before: Count, after: Count, mayLag: boolean): Violation | undefined {
  const { hook, outcome, sent } = called;
  const code = codeOfFalseResponse(called, before, after, mayLag);
  if (code === undefined) return undefined;
  if (code === 'hooks/look-up-lags' && before.isMissingInLedger === true) {
    const post = `${hookFor('post', called.order.call)}(${called.order.name})`;
    const saw = `${post} returned "done", and afterwards neither the ledger nor lookup showed its effect. Expected "done" only with an effect.`;
    return { hook: 'post', code: 'hooks/done-without-effect', saw };
  }
  const isShared = code !== 'hooks/twice' && sent.some((each) => each.isShared && each.fault === undefined);
  const isRepeat = called.phaseBefore === PHASE_AFTER[hook] && hook !== 'lookUp';
  const got = `${isRepeat ? 'A repeated ' : ''}${callText(called)} returned "${outcome}"`;
  const books = after.isInferred === true ? '' : `, and ${counted(after)}`;
  const saw = `${got}${books}. Expected ${expectedFor(code, called)}.`;
  const hasReserved =
    hook === 'release' && (before.held ?? 0) > 0 && sent.some(({ changes }) => changes.some(({ to }) => to === 'held'));
  const moved = hasReserved ? 'a new reservation' : undefined;
  return withPossiblyLostHold({ hook, code: isShared ? 'hooks/key-shared' : code, saw, moved }, called.order, after);
}

function expectedFor(code: Code, { hook, storeFault }: CallRecord): string {
  switch (code) {
    case 'hooks/twice':
      return 'at most one hold or one effect';
    case 'hooks/revived':
    case 'hooks/hold-left':
      return 'no hold';
    case 'hooks/wrong-step':
      return 'no effect';
    case 'hooks/look-up-lags':
    case 'hooks/refused-without-reason':
      return '"done"';
    case 'hooks/done-without-effect':
      return hook === 'lookUp' ? '"absent"' : `"done" only with ${hook === 'reserve' ? 'a hold' : 'an effect'}`;
    case 'hooks/unclear-as-not-now':
      return '"unknown" or "done", since "not now" says that no hold was made or can still come';
    default:
      return `"unknown", since ${storeFault ? 'a statement' : 'a request to the provider'} had failed`;
  }
}

/** Whether the call has not done its work at all, as opposed to doing something wrong. A request that does not get through looks so. */
export const isFailureOfCall = ({ code }: Violation): boolean =>
  ['hooks/throws', 'hooks/never-clear', 'hooks/key-shared', 'hooks/refused-without-reason'].includes(code);

/** Of a hook that has given no definite response in all its tries. */
export function judgeLastTry(called: CompletedCall, count: Count): Violation {
  const { hook, order, outcome, why, sent, thrown } = called;
  const withoutFault = 'No fault was injected into this call.';
  if (thrown !== undefined)
    return {
      hook,
      code: 'hooks/throws',
      saw: `${callText(called)} threw ${thrownText(thrown)}. ${withoutFault}`,
      thrown,
    };
  const isShared = sent.some((each) => each.isShared);
  const code = order.isDeclined ? 'hooks/refusal-not-told' : isShared ? 'hooks/key-shared' : 'hooks/never-clear';
  const got = `${callText(called)} still returned "${outcome}"${why ? ` (${why})` : ''} at its last try`;
  return withPossiblyLostHold(
    { hook, code, saw: `${got}. Expected a definite response. ${withoutFault}` },
    order,
    count,
  );
}

/** Where no books are seen, a second reference is the only sign of a second effect. */
export function judgeReference(called: CompletedCall, { calls }: History): Violation | undefined {
  const namesEffect = ({ hook, order, outcome, reference }: CallRecord): boolean =>
    hook === 'post' && order === called.order && outcome === 'done' && Boolean(reference);
  const first = namesEffect(called) ? calls.find(namesEffect) : undefined;
  if (first === undefined || first.reference === called.reference) return undefined;
  const saw = `A repeated ${callText(called)} returned the reference ${called.reference}. Expected ${first.reference} again.`;
  return { hook: 'post', code: 'hooks/twice', saw };
}

/** The hook to repair. No earlier call explains an act that was changed, and the suspect's own exception says more than the suspicion. */
export function withBlame(violation: Violation, order: Order | undefined, suspect: Suspect | undefined): Violation {
  const hook = order?.parent !== undefined && violation.hook === 'post' ? 'reverse' : violation.hook;
  if (suspect === undefined || violation.code === 'hooks/other-act') return { ...violation, hook };
  return violation.code === 'hooks/throws' && suspect.hook === hook
    ? { ...violation, hook }
    : { ...violation, ...suspect };
}

export function reasonFor(violation: Violation, circumstances: Circumstances, events: readonly number[]): Reason {
  const { hook, code, thrown, moved } = violation;
  const exception = code === 'hooks/throws' && {
    exception: thrown ? thrownText(thrown) : '',
    stack: thrown?.stack.join(', ') ?? '',
  };
  return { code, facts: { hook, ...exception, ...circumstances, ...(moved && { moved }) }, events };
}

/** What is wrong with a response, given the books before and after its call. */
function codeOfFalseResponse(called: CallRecord, before: Count, after: Count, mayLag: boolean): Code | undefined {
  const { hook, order, outcome } = called;
  const { held = 0, posted = 0 } = after;
  const isLateReserve = hook === 'reserve' && order.phase !== 'new' && order.phase !== 'held';
  if (held > 1 || posted > 1 || (isLateReserve && order.phase === 'posted' && held > 0)) return 'hooks/twice';
  if (isLateReserve && held > (before.held ?? 0) && (before.gone ?? 0) > 0) return 'hooks/revived';
  /** Nobody listens to the answer of a reserve that comes after its post or release. */
  if (isLateReserve || outcome === 'unknown') return undefined;
  if (hook === 'reserve' && posted > 0) return 'hooks/wrong-step';
  if (outcome === 'not now') return codeOfFalseNotNow(called, before, after);
  return codeOfFalseDefiniteResponse(called, before, after, mayLag);
}

/** "not now" from `reserve` says that it has made no hold, and that none is still on its way. */
function codeOfFalseNotNow({ hook, sent }: CallRecord, before: Count, after: Count): Code | undefined {
  const hasHeld = (after.held ?? 0) > (before.held ?? 0);
  /** Without records, the request may be a login or a query. The balance shows what it does when it arrives. */
  const mayStillHold =
    after.isInferred !== true && sent.some(({ fault, isWrite }) => isWrite && fault?.effect === 'late');
  return hook === 'reserve' && (hasHeld || mayStillHold) ? 'hooks/unclear-as-not-now' : undefined;
}

/** A false response gets another code if a request of its call had a fault, since the hook has then probably misread that. */
function codeOfFalseDefiniteResponse(
  called: CallRecord,
  before: Count,
  after: Count,
  mayLag: boolean,
): Code | undefined {
  const { hook, order, outcome, sent } = called;
  const hadFault =
    called.storeFault !== undefined || sent.some(({ fault }) => fault !== undefined && fault.delay === undefined);
  if (hook === 'release') {
    if ((after.held ?? 0) === 0) return undefined;
    return hadFault ? 'hooks/unclear-as-done' : 'hooks/hold-left';
  }
  if (outcome === 'absent') {
    if (!before.posted || mayLag) return undefined;
    return hadFault ? 'hooks/failure-as-absent' : 'hooks/look-up-lags';
  }
  /** It is undefined if the books do not show it. */
  const made = hook === 'reserve' ? after.held : after.posted;
  if (outcome === 'done') {
    if (made !== 0) return undefined;
    return hadFault ? 'hooks/unclear-as-done' : 'hooks/done-without-effect';
  }
  const hasNoFundsYet = order.phase === (hook === 'reserve' ? 'new' : 'posting');
  const mayBeRefused =
    order.isDeclined ?? order.hasFailedAtProvider ?? (hook === order.mayBeRefusedAt && hasNoFundsYet);
  if (mayBeRefused === true && (made ?? 0) === 0) return undefined;
  return hadFault ? 'hooks/unclear-as-refusal' : 'hooks/refused-without-reason';
}

/**
 * A post that fails after a kill or a wait may be wrong, or right about a hold that is lost. Books can show that a hold has
 * survived a kill; none show whether it has expired.
 */
export function withPossiblyLostHold(violation: Violation, { outlived, phase }: Order, { held }: Count): Violation {
  const hasFailed = violation.code === 'hooks/refused-without-reason' || violation.code === 'hooks/never-clear';
  const mayBeLost = outlived === 'a wait' || (outlived === 'a kill' && held === undefined);
  return violation.hook === 'post' && phase === 'posting' && hasFailed && mayBeLost
    ? { hook: 'post', code: 'hooks/hold-not-posted', saw: `After ${outlived}, ${violation.saw}` }
    : violation;
}

/** What must stay so between calls. */
export function judgeBooks({ phase, name }: Order, count: Count): Violation | undefined {
  const { held, posted, gone = 0 } = count;
  const violation = (hook: HookName, code: Code, when: string, expected: string): Violation => ({
    hook,
    code,
    saw: `${when}, and now ${counted(count)}. Expected ${expected}.`,
  });
  const [late, released, done] = [
    `A late request for ${name} has arrived`,
    `${name} was released`,
    `${name} was posted`,
  ];
  const isHeld = (held ?? 0) > 0;
  if ((posted ?? 0) > 1) return violation('post', 'hooks/twice', late, 'one effect');
  if ((held ?? 0) > 1) return violation('reserve', 'hooks/twice', late, 'one hold');
  /** The release has closed the key, so a further hold is the reserve's doing. */
  if (phase === 'released' && isHeld && gone > 0) return violation('reserve', 'hooks/revived', released, 'no new hold');
  if (phase === 'released' && isHeld) return violation('release', 'hooks/overtaken', released, 'no hold');
  if (phase === 'held' && held === 0)
    return violation('reserve', 'hooks/hold-ends-early', `${name} was reserved`, 'its hold');
  if (phase === 'posted' && posted === 0) return violation('post', 'hooks/forgotten', done, 'its effect');
  return phase === 'posted' && isHeld ? violation('post', 'hooks/hold-left', done, 'no hold') : undefined;
}
