/**
 * Derives the state in which one effect must end from what the client was told about one order. Each operation *claims* a state
 * for the effect, which holds if the operation succeeds. If `pay` claims "applied" and `refund` claims "reverted":
 *
 *   pay succeeded                               the effect must be applied
 *   pay was refused                             it must be in its initial state
 *   pay succeeded, and then refund succeeded    it must be reverted
 *   both succeeded, and ran concurrently        it may be applied or reverted (`settled`)
 *   pay got no clear response                   nothing is promised (`open`)
 *
 * `precedes(a, b)` says that `a` surely came before `b`. The outcome `ended` claims only that no hold is left. An operation `isRepeat` if its customer has
 * sent it before.
 */
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { EffectState } from '../../../conformance/harness/events/events.ts';
import { type ClientOperation, hasSucceeded, isOutcomeStillUnknown, precedes, wasRefused } from '../history/history.ts';

/**
 * Either one state (`held`, `stands` for applied, `gone` for reverted), or:
 * - `settled`: it is applied or reverted, so no hold is left;
 * - `uncommitted`: it is held or reverted;
 * - `open`: nothing was promised.
 */
export type Expected = EffectState | 'settled' | 'uncommitted' | 'open';

export interface Expectation {
  readonly state: Expected;
  /** The last success, and the refusal after it, that the expectation rests on. */
  readonly success?: ClientOperation | undefined;
  readonly refusal?: ClientOperation | undefined;
}

const NO_PROMISE: Expectation = { state: 'open' };

/** An action that claims nothing may do anything to an effect, unless it `leaves` that effect. */
export function hasUndeclaredEffectOn(effect: string, action: string, spec: Spec): boolean {
  const { claims, leaves = [] } = spec.actions.find(({ name }) => name === action) ?? {};
  return claims?.size === 0 && !leaves.includes(effect);
}

/** Returns the amount that the file gives the operation's action, in its field `sum`. */
export const amountOf = (operation: ClientOperation, spec: Spec): number | undefined =>
  spec.actions.find(({ name }) => name === operation.name)?.sum;

/**
 * The effect must end in the state that the last success claims. Of two concurrent operations, either may have been the last.
 * An operation without a clear outcome may have taken effect too, so its claim is also a possible state.
 */
export function expectationOf(
  effect: string,
  initial: EffectState,
  operations: readonly ClientOperation[],
  spec: Spec,
): Expectation {
  const claimOf = (operation: ClientOperation): EffectState => operation.claims[effect] ?? initial;
  const relevant = operations.filter(({ claims }) => Object.hasOwn(claims, effect));
  if (relevant.length === 0 || isUnpredictable(effect, operations, spec)) return NO_PROMISE;

  const ended = relevant.find(({ outcome }) => outcome === 'ended');
  if (ended !== undefined) return { state: 'settled', success: ended };

  /** The refusal of an undo does not say that the effect is absent: work that was under way may still make it. */
  const isRefusedUndo = (operation: ClientOperation) => wasRefused(operation) && claimOf(operation) === 'gone';
  if (initial !== 'stands' && relevant.every(isRefusedUndo)) return NO_PROMISE;

  const successes = relevant.filter(hasSucceeded);
  /** The success of a repeat, or of a hold that follows another success, may be a no-op. So it overrides nothing earlier. */
  const isLateHold = (operation: ClientOperation) =>
    claimOf(operation) === 'held' && successes.some((each) => precedes(each, operation));
  const overriding = successes.filter((operation) => !operation.isRepeat && !isLateHold(operation));
  const mayBeLast = (operation: ClientOperation) => !overriding.some((each) => precedes(operation, each));
  const isRuledOut = (operation: ClientOperation) =>
    overriding.some((each) => rulesOut(each, operation, claimOf(each)));
  const unclear = relevant.filter((operation) => isOutcomeStillUnknown(operation) && !isRuledOut(operation));

  const possibleStates = new Set([...successes.filter(mayBeLast), ...unclear].map(claimOf));
  if (overriding.length === 0) possibleStates.add(initial);
  const refusals = relevant.filter((operation) => wasRefused(operation) && mayBeLast(operation));
  const refusal = refusals.find(({ verb }) => verb === 'commit') ?? refusals.at(-1);
  const state = expectedAmong(possibleStates, unclear.length > 0, refusal);
  return state === 'open' ? NO_PROMISE : { state, success: successes.findLast(mayBeLast), refusal };
}

/** Sums up the possible states as one expectation. */
function expectedAmong(
  possible: ReadonlySet<EffectState>,
  hasUnclearOperation: boolean,
  refusal: ClientOperation | undefined,
): Expected {
  const [only] = possible;
  if (possible.size === 1 && only !== undefined) {
    /** A program that refuses to go on with a hold may release it by itself. */
    const mayBeReleased = only === 'held' && refusal !== undefined && refusal.verb !== 'abort';
    return mayBeReleased ? 'uncommitted' : only;
  }
  /** A refused commit promises that the effect is not applied, even if the outcome of the abort after it is unclear. */
  if (hasUnclearOperation && refusal?.verb !== 'commit') return 'open';
  const [mayBeApplied, mayBeHeld] = [possible.has('stands'), possible.has('held')];
  if (mayBeApplied && mayBeHeld) return 'open';
  /** It is either applied or reverted, or else it is either held or reverted. */
  return mayBeApplied ? 'settled' : 'uncommitted';
}

/** Whether a success rules out that an operation without a clear outcome takes effect after all. */
function rulesOut(success: ClientOperation, unclear: ClientOperation, claimOfSuccess: EffectState): boolean {
  /**
   * For different verbs, `precedes` compares their stages in the life cycle: prepare, then commit or abort, then undo. A success
   * rules out its own stage and all before it. So after a successful abort, neither a prepare nor a commit may take effect.
   */
  if (success.verb !== unclear.verb) return !precedes(success, unclear);
  /** Of two actions, only a successful undo rules out an earlier one that was left pending. */
  return unclear.isPending === true && claimOfSuccess === 'gone' && precedes(unclear, success);
}

/** Whether something has happened after which the outcomes no longer tell the state of the effect. */
function isUnpredictable(effect: string, operations: readonly ClientOperation[], spec: Spec): boolean {
  const isRelevant = ({ claims }: ClientOperation) => Object.hasOwn(claims, effect);
  const successes = operations.filter((operation) => isRelevant(operation) && hasSucceeded(operation));
  const isOverridden = (operation: ClientOperation) =>
    successes.some((each) => !each.isRepeat && precedes(operation, each));
  return operations.some((operation) => {
    /**
     * The webhook of `checkout` is withheld, so `confirm`, which makes the effect, is refused. When that webhook arrives, the program
     * may still make the effect. Here `operation` is `checkout`, which claims nothing about the effect itself.
     */
    const mayActByWebhook = operation.hasLateWebhooks === true && !isRelevant(operation) && successes.length === 0;
    if (mayActByWebhook) return true;
    if (wasRefused(operation)) return false;
    /** An undo with an amount may be a partial refund or the last one. EFFECT-AMOUNT checks it. */
    const isUndoOfAmount = operation.claims[effect] === 'gone' && amountOf(operation, spec) !== undefined;
    return isUndoOfAmount || (hasUndeclaredEffectOn(effect, operation.name, spec) && !isOverridden(operation));
  });
}
