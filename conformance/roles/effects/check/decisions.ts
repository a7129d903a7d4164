/** The two decisions on a hold, its commit and its abort, and whether a client was told that both have succeeded. */
import { actionsBefore } from '../file/flows.ts';
import { type Action, routeOf, type Spec } from '../file/spec.ts';
import { stateOf } from '../history/counts.ts';
import { changesIn, type State } from '../history/events.ts';
import {
  type History,
  hasSucceeded,
  type Operation,
  type Order,
  operationsFor,
  precedes,
  recordIn,
  snapshotAt,
} from '../history/history.ts';

/** How a file lets a client decide a hold of one effect. */
interface Decisions {
  isCommit(operation: Operation): boolean;
  isAbort(operation: Operation): boolean;
  /** The file calls them `commit` and `abort`. An action only says which state it leads to, so it may do more than decide. */
  readonly areDeclared: boolean;
  /** The provider has an undo that no other action asks for, so an abort that comes after the commit is a request for that. */
  readonly abortMayUndo: boolean;
}

export interface DecisionPair {
  readonly commit: Operation;
  readonly abort: Operation;
}

/** Undefined unless the file has a hold of this effect, and requests for both decisions. */
export const decisionsOn = (effect: string, spec: Spec): Decisions | undefined =>
  decisionsOfResource(effect, spec) ?? decisionsOfActions(effect, spec);

/** An abort that is an event only tells of a failed attempt, which a success may follow. */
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

/** A commit makes the effect after it was held. An abort undoes all of it, and need not wait for a commit. */
function decisionsOfActions(effect: string, spec: Spec): Decisions | undefined {
  const leadingTo = (state: State) => spec.actions.filter(({ claims }) => claims.get(effect) === state);
  const comesAfterOneOf = (earlier: readonly Action[], action: Action) =>
    actionsBefore(action, spec).some((each) => earlier.includes(each));
  const [holders, makers, undoers] = [leadingTo('held'), leadingTo('stands'), leadingTo('gone')];
  const counters = [...spec.effects, ...spec.books].filter(({ name }) => name === effect);
  const canBeHeld = counters.some((each) => (routeOf(each, 'prepare') ?? routeOf(each, 'list')?.held) !== undefined);
  const mayBeHeldByGiven = holders.length === 0 && spec.given.length > 0 && canBeHeld;
  const commits = makers.filter((action) => mayBeHeldByGiven || comesAfterOneOf(holders, action));
  const aborts = undoers.filter((action) => action.sum === undefined && !comesAfterOneOf(makers, action));
  if (commits.length === 0 || aborts.length === 0) return undefined;
  const hasUndoRoute = counters.some((each) => routeOf(each, 'undo') !== undefined);
  return {
    isCommit: (operation) => commits.some(({ name }) => name === operation.name),
    isAbort: (operation) => aborts.some(({ name }) => name === operation.name),
    areDeclared: false,
    abortMayUndo: hasUndoRoute && aborts.length === undoers.length,
  };
}

/** The commit and the abort that were both acknowledged for this order, unless both can be true. */
export function conflictOn(effect: string, order: Order, spec: Spec, history: History): DecisionPair | undefined {
  const decisions = decisionsOn(effect, spec);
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

/** So the abort was a refund, or the commit has made the effect anew. */
function hasBeenAppliedAndReverted(effect: string, order: Order, { events }: History): boolean {
  const changes = events.flatMap(changesIn).filter((each) => each.effect === effect && each.subject === order.name);
  return changes.some(({ to }) => to === 'stands') && changes.some(({ to }) => to === 'gone');
}

/** A book shows only the final state. If that is reverted, the abort may have come second and have undone the commit. */
function mayHaveBeenUndone(effect: string, order: Order, history: History, { commit, abort }: DecisionPair): boolean {
  const book = recordIn(snapshotAt('end', history), effect, order);
  return book === undefined || (stateOf(book.changes) === 'gone' && !precedes(abort, commit));
}
