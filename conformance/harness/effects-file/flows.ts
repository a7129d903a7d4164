/**
 * How the actions of a file relate to each other. An action names those that must come before it under `after`, and *claims* the state
 * in which it leaves each effect. For example, `refund` comes after `buy`, and claims that the effect `pay` is reverted (`gone`).
 */
import { type Action, hasWorker, isAskedFor, type Spec } from './spec.ts';

/** Returns the actions that must be done before this one, each after its own prerequisites. `path` has the actions being visited, and stops a cycle. */
export function actionsBefore(action: Action, spec: Spec, path: readonly Action[] = []): readonly Action[] {
  if (path.includes(action)) return [];
  const direct = action.after.flatMap((name) => spec.actions.filter((each) => each.name === name));
  return [...new Set(direct.flatMap((each) => [...actionsBefore(each, spec, [...path, action]), each]))];
}

/** Whether the first action reverts an effect that the second one holds or makes. */
export const undoesAction = (undo: Action, action: Action): boolean =>
  [...action.claims].some(([effect, state]) => state !== 'gone' && undo.claims.get(effect) === 'gone');

/**
 * Returns the actions that may follow this one: those that come `after` it. The fault `followed` sends an action that undoes this one.
 * So if none of them does, those that do are added, unless the file lists that fault under `without`.
 */
export function followingActionsOf(action: Action, spec: Spec): readonly Action[] {
  const later = spec.actions.filter((each) => actionsBefore(each, spec).includes(action));
  const isUndo = (each: Action) => undoesAction(each, action);
  const needsUndo = !later.some(isUndo) && isAskedFor('followed', spec, action);
  return needsUndo ? [...later, ...spec.actions.filter(isUndo)] : later;
}

/**
 * Without a webhook, a shop learns of a payment when the buyer comes back to its *return page*. In the file, that is a later action
 * which claims the state that the payment has.
 */
export const isReturnPage = (action: Action, effect: string, state: string | undefined): boolean =>
  action.after.length > 0 && action.atMost !== 0 && action.claims.get(effect) === state;

/** Whether the action may leave its work for later: to the file's worker, or behind a `pending` response that no webhook settles. */
export function mayQueueJob({ routes }: Action, spec: Spec): boolean {
  const { answers, services } = spec;
  const mayBePending = (routes[0]?.pending ?? answers?.pending) !== undefined;
  return hasWorker(spec) || (mayBePending && services.every(({ webhook }) => webhook === undefined));
}
