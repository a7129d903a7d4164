/** What the outcomes of the operations of one order let a client expect of one effect. */
import type { Spec } from '../file/spec.ts';
import type { State } from '../history/events.ts';
import { hasSucceeded, isOpen, type Operation, precedes, wasRefused } from '../history/history.ts';

/**
 * Either one state, or:
 * - `settled`: it is applied or reverted, so no hold is left;
 * - `uncommitted`: it is held or reverted;
 * - `open`: nothing was promised.
 */
export type Expected = State | 'settled' | 'uncommitted' | 'open';

export interface Expectation {
  readonly state: Expected;
  /** The last success, and the refusal after it, that the expectation rests on. */
  readonly success?: Operation | undefined;
  readonly refusal?: Operation | undefined;
}

const NO_PROMISE: Expectation = { state: 'open' };

/** An action that claims nothing may do anything to an effect, unless it `leaves` that effect. */
export function mayDoAnythingTo(effect: string, action: string, spec: Spec): boolean {
  const { claims, leaves = [] } = spec.actions.find(({ name }) => name === action) ?? {};
  return claims?.size === 0 && !leaves.includes(effect);
}

/** The amount that the file gives the operation's action. */
export const amountOf = (operation: Operation, spec: Spec): number | undefined =>
  spec.actions.find(({ name }) => name === operation.name)?.sum;

/**
 * The effect must end in the state that one of the last successes claims. Of two operations that were open together, either
 * may have been the last. An operation without a clear outcome adds its state to those that are possible.
 */
export function expectationOf(
  effect: string,
  initial: State,
  operations: readonly Operation[],
  spec: Spec,
): Expectation {
  const claimOf = (operation: Operation): State => operation.claims[effect] ?? initial;
  const relevant = operations.filter(({ claims }) => Object.hasOwn(claims, effect));
  if (relevant.length === 0 || isUnpredictable(effect, operations, spec)) return NO_PROMISE;

  const ended = relevant.find(({ outcome }) => outcome === 'ended');
  if (ended !== undefined) return { state: 'settled', success: ended };

  /** An undo that is refused promises nothing, so work that was under way may still make the effect. */
  const isRefusedUndo = (operation: Operation) => wasRefused(operation) && claimOf(operation) === 'gone';
  if (initial !== 'stands' && relevant.every(isRefusedUndo)) return NO_PROMISE;

  const successes = relevant.filter(hasSucceeded);
  /** The success of a repeat, or of a hold that follows another success, need not replace what was decided before. */
  const isLateHold = (operation: Operation) =>
    claimOf(operation) === 'held' && successes.some((each) => precedes(each, operation));
  const decisive = successes.filter((operation) => !operation.isRepeat && !isLateHold(operation));
  const mayBeLast = (operation: Operation) => !decisive.some((each) => precedes(operation, each));
  const isCalledOff = (operation: Operation) => decisive.some((each) => callsOff(each, operation, claimOf(each)));
  const open = relevant.filter((operation) => isOpen(operation) && !isCalledOff(operation));

  const possible = new Set([...successes.filter(mayBeLast), ...open].map(claimOf));
  if (decisive.length === 0) possible.add(initial);
  const refusals = relevant.filter((operation) => wasRefused(operation) && mayBeLast(operation));
  const refusal = refusals.find(({ verb }) => verb === 'commit') ?? refusals.at(-1);
  const state = expectedAmong(possible, open.length > 0, refusal);
  return state === 'open' ? NO_PROMISE : { state, success: successes.findLast(mayBeLast), refusal };
}

function expectedAmong(possible: ReadonlySet<State>, hasOpen: boolean, refusal: Operation | undefined): Expected {
  const [only] = possible;
  if (possible.size === 1 && only !== undefined) {
    /** A program that refuses to go on with a hold may release it by itself. */
    const mayBeReleased = only === 'held' && refusal !== undefined && refusal.verb !== 'abort';
    return mayBeReleased ? 'uncommitted' : only;
  }
  if (hasOpen && refusal?.verb !== 'commit') return 'open';
  if (!possible.has('stands')) return 'uncommitted';
  return possible.has('held') ? 'open' : 'settled';
}

/** Whether a success rules out that an operation without a clear outcome takes effect after all. */
function callsOff(success: Operation, unclear: Operation, claimed: State): boolean {
  /** A resource never goes back in its life cycle, and has only one decision. */
  if (success.verb !== unclear.verb) return !precedes(success, unclear);
  return unclear.isPending === true && claimed === 'gone' && precedes(unclear, success);
}

/** Something has happened after which the outcomes no longer tell the state of the effect. */
function isUnpredictable(effect: string, operations: readonly Operation[], spec: Spec): boolean {
  const isRelevant = ({ claims }: Operation) => Object.hasOwn(claims, effect);
  const successes = operations.filter((operation) => isRelevant(operation) && hasSucceeded(operation));
  const isOverridden = (operation: Operation) => successes.some((each) => !each.isRepeat && precedes(operation, each));
  return operations.some((operation) => {
    /** A late webhook may bring about what a request was refused for, since that came too early. */
    const mayActByWebhook = operation.hasLateWebhooks === true && !isRelevant(operation) && successes.length === 0;
    if (mayActByWebhook) return true;
    if (wasRefused(operation)) return false;
    /** An undo of an amount may be for a part or for the rest. The rule about amounts checks it. */
    const isUndoOfAmount = operation.claims[effect] === 'gone' && amountOf(operation, spec) !== undefined;
    return isUndoOfAmount || (mayDoAnythingTo(effect, operation.name, spec) && !isOverridden(operation));
  });
}
