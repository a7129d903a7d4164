/**
 * The duties of hooks, as pure functions. Each returns a violation, or undefined if the hooks have kept the duty.
 *
 * - `judgeResponse` compares one response with the holds and effects of its key, before and after the call.
 * - `judgeBooks` checks those counts between calls.
 * - `judgeReference` finds a second effect where no books can be read.
 * - `judgeLastTry` names the bug of a hook that never gives a definite response, and `judgeOpenPost` that of a post which never ends.
 *
 * For example, `post` returns "refused" after its reply was lost, and the books have one effect. `judgeResponse` then returns
 * `hooks/unclear-as-refusal`. `test/conformance/hooks/record/judge.txt` has more such calls, with the real results.
 *
 * In a `HoldsAndEffects`, `held` and `posted` count the holds and the effects, and are undefined if the books do not show them. A request with `isShared` had
 * the same path and idempotency key as a request for another order. `properties/results/reasons/hooks.ts` explains each code.
 */

import { thrownText } from '../../io/thrown.ts';
import { type HookName, hookFor, type Outcome } from '../../kit/sink/hooks.ts';
import { hasMetStaleReply, isDefinite, PHASE_AFTER } from './calls.ts';
import type { HoldsAndEffects } from './count.ts';
import type { CallRecord, CompletedCall, Order, OrderState } from './facts.ts';
import type { CaseHistory } from './history.ts';
import { callText, type HookViolation, type ViolationCode } from './violation.ts';

/** Returns a clause such as "the books have no hold and 2 effects for that key". */
function countText({ held, posted }: HoldsAndEffects): string {
  const part = (count: number | undefined, noun: string): readonly string[] =>
    count === undefined ? [] : [`${count || 'no'} ${noun}${count > 1 ? 's' : ''}`];
  return `the books have ${[...part(held, 'hold'), ...part(posted, 'effect')].join(' and ')} for that key`;
}

/**
 * Checks one response against the counts before and after its call. With `mayLookUpLag`, a lookup may say "absent" for an effect that
 * exists, since a service is not blamed for what its own provider has not told it yet.
 */
export function judgeResponse(
  called: CallRecord,
  before: HoldsAndEffects,
  after: HoldsAndEffects,
  mayLookUpLag: boolean,
): HookViolation | undefined {
  const { hook, outcome, sent } = called;
  const code = codeOfFalseResponse(called, before, after, mayLookUpLag);
  if (code === undefined) return undefined;
  /** Only `post` has claimed the effect, and the ledger does not show it either. So `post` was wrong, and `lookup` is right. */
  if (code === 'hooks/look-up-lags' && before.isMissingInLedger === true) {
    const post = `${hookFor('post', called.order.call)}(${called.order.name})`;
    const saw = `${post} returned "done", and afterwards neither the ledger nor lookup showed its effect. Expected "done" only with an effect.`;
    return { hook: 'post', code: 'hooks/done-without-effect', saw };
  }
  /** The call has sent the same request as a call for another order, which explains a false response better than its own code. */
  const hasUsedOtherKey = code !== 'hooks/twice' && sent.some((each) => each.isShared && each.fault === undefined);
  const isRepeat = called.phaseBefore === PHASE_AFTER[hook] && hook !== 'lookUp';
  const got = `${isRepeat ? 'A repeated ' : ''}${callText(called)} returned "${outcome}"`;
  const books = after.isInferred === true ? '' : `, and ${countText(after)}`;
  const saw = `${got}${books}. Expected ${expectedFor(code, called)}.`;
  /** The release has made a hold although the key had one, so it has not found the first. */
  const hasHeldAgain =
    hook === 'release' && (before.held ?? 0) > 0 && sent.some(({ changes }) => changes.some(({ to }) => to === 'held'));
  const moved = hasHeldAgain ? 'a new reservation' : undefined;
  return withPossiblyLostHold(
    { hook, code: hasUsedOtherKey ? 'hooks/key-shared' : code, saw, moved },
    called.order,
    after,
  );
}

/** Completes "Expected" in the message of a violation with this code. */
function expectedFor(code: ViolationCode, called: CallRecord): string {
  const { hook, storeFault } = called;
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
      if (hasMetStaleReply(called)) return '"unknown", since its operation was still pending';
      return `"unknown", since ${storeFault ? 'a statement' : 'a request to the provider'} had failed`;
  }
}

/**
 * Returns the violation of a hook that has given no definite response in all its tries. `called` is the last try. An order `isDeclined` if the simulated
 * provider refuses it.
 */
export function judgeLastTry(called: CompletedCall, count: HoldsAndEffects): HookViolation {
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
  const codeUnlessDeclined = isShared ? 'hooks/key-shared' : 'hooks/never-clear';
  const code = order.isDeclined ? 'hooks/refusal-not-told' : codeUnlessDeclined;
  const got = `${callText(called)} still returned "${outcome}"${why ? ` (${why})` : ''} at its last try`;
  return withPossiblyLostHold(
    { hook, code, saw: `${got}. Expected a definite response. ${withoutFault}` },
    order,
    count,
  );
}

/**
 * Returns the violation of a post whose outcome stays open. `called` is the last try of its lookup, and `ofOtherKey` a lookup of a new key.
 * If that one is definite, lookup works, and is right not to guess: it is the work of the post that never ends, as when a job is lost.
 */
export function judgeOpenPost(called: CompletedCall, ofOtherKey: Outcome): HookViolation | undefined {
  const { order, outcome, why } = called;
  if (!isDefinite(ofOtherKey)) return undefined;
  const post = `${hookFor('post', order.call)}(${order.name})`;
  const got = `${callText(called)} still returned "${outcome}"${why ? ` (${why})` : ''} at its last try`;
  const saw = `${post} was not done, and ${got}, although lookup is definite for another key. Expected the work of that post to end.`;
  return { hook: 'post', code: 'hooks/stays-open', saw };
}

/** True if this lookup asks about an unclear post, and the books do not show that the post has had its effect. */
export const asksAboutOpenPost = ({ hook, order }: CallRecord, { posted = 0 }: HoldsAndEffects): boolean =>
  hook === 'lookUp' && order.phase === 'posting' && posted === 0;

/**
 * A retried post must return the same reference, which is the hooks' id of the effect. If no books can be read, a second reference is the
 * only sign of a second effect.
 */
export function judgeReference(called: CompletedCall, { calls }: CaseHistory): HookViolation | undefined {
  const isPostWithReference = ({ hook, order, outcome, reference }: CallRecord): boolean =>
    hook === 'post' && order === called.order && outcome === 'done' && Boolean(reference);
  const first = isPostWithReference(called) ? calls.find(isPostWithReference) : undefined;
  if (first === undefined || first.reference === called.reference) return undefined;
  const saw = `A repeated ${callText(called)} returned the reference ${called.reference}. Expected ${first.reference} again.`;
  return { hook: 'post', code: 'hooks/twice', saw };
}

/** Returns the code of what is wrong with a response, or undefined if the counts before and after its call allow it. */
function codeOfFalseResponse(
  called: CallRecord,
  before: HoldsAndEffects,
  after: HoldsAndEffects,
  mayLookUpLag: boolean,
): ViolationCode | undefined {
  const { hook, order, outcome } = called;
  const { held = 0, posted = 0 } = after;
  const isOpen = order.phase === 'new' || (order.phase === 'held' && !order.mayHaveExpired);
  const isLateReserve = hook === 'reserve' && !isOpen;
  if (held > 1 || posted > 1 || (isLateReserve && order.phase === 'posted' && held > 0)) return 'hooks/twice';
  if (isLateReserve && held > (before.held ?? 0) && (before.endedHolds ?? 0) > 0) return 'hooks/revived';
  /** "unknown" claims nothing. And the kit ignores the response to a reserve that arrives after its post or release. */
  if (isLateReserve || outcome === 'unknown') return undefined;
  if (hook === 'reserve' && posted > 0) return 'hooks/wrong-step';
  if (outcome === 'not now') return codeOfFalseNotNow(called, before, after);
  return codeOfFalseDefiniteResponse(called, before, after, mayLookUpLag);
}

/** "not now" from `reserve` says that it has made no hold, and that none is still on its way. */
function codeOfFalseNotNow(
  { hook, sent }: CallRecord,
  before: HoldsAndEffects,
  after: HoldsAndEffects,
): ViolationCode | undefined {
  const hasHeld = (after.held ?? 0) > (before.held ?? 0);
  /**
   * A delayed write may yet make a hold. Without records, that request may be a mere login, so only the balance is checked when it arrives.
   */
  const mayStillHold =
    after.isInferred !== true && sent.some(({ fault, isWrite }) => isWrite && fault?.effect === 'late');
  return hook === 'reserve' && (hasHeld || mayStillHold) ? 'hooks/unclear-as-not-now' : undefined;
}

/**
 * Checks "done", "absent" and "refused". A fault with `delay` only makes calls overlap, and does not count. A false response gets a code of its own if the call
 * has met a fault, since the hook has then probably misread that fault.
 */
function codeOfFalseDefiniteResponse(
  called: CallRecord,
  before: HoldsAndEffects,
  after: HoldsAndEffects,
  mayLookUpLag: boolean,
): ViolationCode | undefined {
  const { hook, order, outcome, sent } = called;
  const hadFault =
    called.storeFault !== undefined || sent.some(({ fault }) => fault !== undefined && fault.delay === undefined);
  if (hook === 'release') {
    if ((after.held ?? 0) === 0) return undefined;
    return hadFault ? 'hooks/unclear-as-done' : 'hooks/hold-left';
  }
  if (outcome === 'absent') {
    if (!before.posted || mayLookUpLag) return undefined;
    return hadFault ? 'hooks/failure-as-absent' : 'hooks/look-up-lags';
  }
  /** How many of the things exist that this hook is to make. It is undefined if the books do not show them. */
  const made = hook === 'reserve' ? after.held : after.posted;
  if (outcome === 'done') {
    if (made !== 0) return undefined;
    return hadFault ? 'hooks/unclear-as-done' : 'hooks/done-without-effect';
  }
  /** The response is "refused". That is true only if something allows a refusal, and the call has made nothing. */
  if (mayRefuse(hook, order) && (made ?? 0) === 0) return undefined;
  return hadFault ? 'hooks/unclear-as-refusal' : 'hooks/refused-without-reason';
}

/** A hook may refuse an order that the provider has turned down, or that asks for funds which it may lack. An expired hold may lack them too. */
function mayRefuse(hook: HookName, order: OrderState): boolean {
  const { phase, isDeclined, hasFailedAtProvider, mayBeRefusedAt, mayHaveExpired } = order;
  const isAskingForFunds = phase === (hook === 'reserve' ? 'new' : 'posting');
  const mayLackFunds = hook === mayBeRefusedAt || mayHaveExpired === true;
  return isDeclined === true || hasFailedAtProvider === true || (mayLackFunds && isAskingForFunds);
}

/**
 * `outlived` says what has come between the reserve and the post. A post that fails after a kill or a wait may be wrong, or may be right because `reserve` has
 * lost the hold. This changes such a violation to one that names both hooks. Books can show that a hold has survived a kill, but none show whether it has
 * expired.
 */
export function withPossiblyLostHold(
  violation: HookViolation,
  { outlived, phase }: OrderState,
  { held }: HoldsAndEffects,
): HookViolation {
  const hasFailed = violation.code === 'hooks/refused-without-reason' || violation.code === 'hooks/never-clear';
  const mayBeLost = outlived === 'a wait' || (outlived === 'a kill' && held === undefined);
  return violation.hook === 'post' && phase === 'posting' && hasFailed && mayBeLost
    ? { hook: 'post', code: 'hooks/hold-not-posted', saw: `After ${outlived}, ${violation.saw}` }
    : violation;
}

/**
 * Checks the counts of an order between calls: at most one hold and one effect, a hold only while the order is held, and an effect once it
 * is posted.
 */
export function judgeBooks({ phase, name, mayHaveExpired }: Order, count: HoldsAndEffects): HookViolation | undefined {
  const { held, posted, endedHolds = 0 } = count;
  const violation = (hook: HookName, code: ViolationCode, when: string, expected: string): HookViolation => ({
    hook,
    code,
    saw: `${when}, and now ${countText(count)}. Expected ${expected}.`,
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
  if (phase === 'released' && isHeld && endedHolds > 0)
    return violation('reserve', 'hooks/revived', released, 'no new hold');
  if (phase === 'released' && isHeld) return violation('release', 'hooks/overtaken', released, 'no hold');
  if (phase === 'held' && held === 0 && !mayHaveExpired)
    return violation('reserve', 'hooks/hold-ends-early', `${name} was reserved`, 'its hold');
  if (phase === 'posted' && posted === 0) return violation('post', 'hooks/forgotten', done, 'its effect');
  return phase === 'posted' && isHeld ? violation('post', 'hooks/hold-left', done, 'no hold') : undefined;
}
