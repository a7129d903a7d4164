/** Which actions decide a hold: those that commit it, and those that abort it. */
import { actionsBefore } from './flows.ts';
import { type Action, routeOf, type Spec } from './spec.ts';

export interface Decisions {
  readonly commits: readonly Action[];
  readonly aborts: readonly Action[];
  /** No other action undoes the effect, and its provider has an undo. So an abort that comes after the commit asks for that. */
  readonly abortMayUndo: boolean;
}

/** Undefined unless the file has a hold of the effect, and actions for both decisions. */
export function decisionsOn(effect: string, spec: Spec): Decisions | undefined {
  const leadingTo = (state: string) => spec.actions.filter(({ claims }) => claims.get(effect) === state);
  const comesAfterOneOf = (earlier: readonly Action[], action: Action) =>
    actionsBefore(action, spec).some((each) => earlier.includes(each));
  const [holders, makers, undoers] = [leadingTo('held'), leadingTo('stands'), leadingTo('gone')];
  const routes = [...spec.effects, ...spec.books].filter(({ name }) => name === effect);
  const canBeHeld = routes.some((each) => (routeOf(each, 'prepare') ?? routeOf(each, 'list')?.held) !== undefined);
  const mayBeHeldByGiven = holders.length === 0 && spec.given.length > 0 && canBeHeld;
  const commits = makers.filter((action) => mayBeHeldByGiven || comesAfterOneOf(holders, action));
  const aborts = undoers.filter((action) => action.sum === undefined && !comesAfterOneOf(makers, action));
  if (commits.length === 0 || aborts.length === 0) return undefined;
  const hasUndoRoute = routes.some((each) => routeOf(each, 'undo') !== undefined);
  return { commits, aborts, abortMayUndo: hasUndoRoute && aborts.length === undoers.length };
}
