/**
 * A hold, such as the authorization of a card, is decided once: by a commit or by an abort. This file finds out which operations
 * are those two decisions, and whether a client was told that both have succeeded.
 *
 * A resource names them `commit` and `abort`. For actions they are inferred: if `authorize` holds a charge, and `capture` makes it
 * and `void` undoes it, both after `authorize`, then `capture` is the commit and `void` the abort.
 *
 * A hold that a step of the file's `given` makes exists before the first action. An operation `isUnpaid` if it has only shown a payment page. An action's
 * `sum` is its amount.
 */
import { actionsBefore } from '../../../conformance/harness/effects-file/flows.ts';
import { type Action, routeOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { changesIn, type EffectState } from '../../../conformance/harness/events/events.ts';
import { stateOf } from '../history/counts.ts';
import {
  type ClientOperation,
  type CountedOrder,
  hasSucceeded,
  operationsFor,
  precedes,
  type RunHistory,
  recordIn,
  snapshotAt,
} from '../history/history.ts';

/** How a file lets a client decide a hold of one effect. */
interface Decisions {
  isCommit(operation: ClientOperation): boolean;
  isAbort(operation: ClientOperation): boolean;
  /** True if the file calls them `commit` and `abort`. If they are only inferred, an action may do more than decide, such as refund. */
  readonly areDeclared: boolean;
  /** The provider can undo the effect, and no other action asks for that. So an abort after the commit is a request for a refund. */
  readonly abortMayUndo: boolean;
}

export interface DecisionPair {
  readonly commit: ClientOperation;
  readonly abort: ClientOperation;
}

/** Returns how a hold of this effect is decided. The result is undefined unless the file has such a hold, and requests for both decisions. */
export const commitAndAbortMatchersOf = (effect: string, spec: Spec): Decisions | undefined =>
  decisionsOfResource(effect, spec) ?? decisionsOfActions(effect, spec);

/** An abort with `"event": true` is no decision. It only reports a failed attempt, which a successful one may follow. */
function decisionsOfResource(effect: string, { effects, server }: Spec): Decisions | undefined {
  const resource = server && effects.find(({ name, at }) => name === effect && at === undefined);
  const abort = resource && routeOf(resource, 'abort');
  if (abort === undefined || abort.event === true) return undefined;
  return {
    isCommit: ({ name, verb }) => name === effect && verb === 'commit',
    isAbort: ({ name, verb }) => name === effect && verb === 'abort',
    areDeclared: true,
    abortMayUndo: false,
  };
}

/**
 * A commit is an action that makes the effect after it was held. An abort is an action that undoes the effect, has no amount of
 * its own (which might be a part), and does not come `after` an action that makes the effect.
 */
function decisionsOfActions(effect: string, spec: Spec): Decisions | undefined {
  const actionsLeadingTo = (state: EffectState) => spec.actions.filter(({ claims }) => claims.get(effect) === state);
  const holding = actionsLeadingTo('held');
  const making = actionsLeadingTo('stands');
  const undoing = actionsLeadingTo('gone');
  const comesAfterOneOf = (earlier: readonly Action[], action: Action) =>
    actionsBefore(action, spec).some((each) => earlier.includes(each));

  /** An effect at a provider and a book may have the same name. */
  const descriptions = [...spec.effects, ...spec.books].filter(({ name }) => name === effect);
  const canBeHeld = descriptions.some(
    (each) => (routeOf(each, 'prepare') ?? routeOf(each, 'list')?.held) !== undefined,
  );
  const mayBeHeldByGivenStep = holding.length === 0 && spec.given.length > 0 && canBeHeld;

  const commits = making.filter((action) => mayBeHeldByGivenStep || comesAfterOneOf(holding, action));
  const aborts = undoing.filter((action) => action.sum === undefined && !comesAfterOneOf(making, action));
  if (commits.length === 0 || aborts.length === 0) return undefined;
  const hasUndoRoute = descriptions.some((each) => routeOf(each, 'undo') !== undefined);
  const hasSeparateUndoAction = undoing.length > aborts.length;
  return {
    isCommit: (operation) => commits.some(({ name }) => name === operation.name),
    isAbort: (operation) => aborts.some(({ name }) => name === operation.name),
    areDeclared: false,
    abortMayUndo: hasUndoRoute && !hasSeparateUndoAction,
  };
}

/** Returns the commit and the abort that were both acknowledged for this order, unless both responses can be true. EFFECT-EXCLUSIVE reports such a pair. */
export function acknowledgedCommitAndAbort(
  effect: string,
  order: CountedOrder,
  spec: Spec,
  history: RunHistory,
): DecisionPair | undefined {
  const decisions = commitAndAbortMatchersOf(effect, spec);
  if (decisions === undefined) return undefined;
  const successes = operationsFor(order, history).filter((each) => hasSucceeded(each) && !each.isUnpaid);
  const [commit, abort] = [successes.find(decisions.isCommit), successes.find(decisions.isAbort)];
  if (commit === undefined || abort === undefined) return undefined;
  if (decisions.areDeclared) return { commit, abort };
  if (decisions.abortMayUndo && precedes(commit, abort)) return undefined;
  const isAtProvider = spec.effects.some(({ name }) => name === effect);
  const mayBothBeTrue = isAtProvider
    ? order.isAmbiguous || hasBeenAppliedAndReverted(effect, order, history)
    : mayHaveBeenUndone(effect, order, history, { commit, abort });
  return mayBothBeTrue ? undefined : { commit, abort };
}

/** If the provider has done both, both responses can be true: the abort was a refund, or the commit has made the effect anew. */
function hasBeenAppliedAndReverted(effect: string, order: CountedOrder, { events }: RunHistory): boolean {
  const changes = events.flatMap(changesIn).filter((each) => each.effect === effect && each.subject === order.name);
  return changes.some(({ to }) => to === 'stands') && changes.some(({ to }) => to === 'gone');
}

/** A book shows only the final state. If that is reverted, the abort may have come second and have undone the commit. */
function mayHaveBeenUndone(
  effect: string,
  order: CountedOrder,
  history: RunHistory,
  { commit, abort }: DecisionPair,
): boolean {
  const book = recordIn(snapshotAt('end', history), effect, order);
  return book === undefined || (stateOf(book.changes) === 'gone' && !precedes(abort, commit));
}
