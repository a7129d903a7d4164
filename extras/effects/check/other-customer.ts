/**
 * When two customers meet with different actions, the file may not say enough to blame the program. A rental that is paid on its return
 * frees the bike, and a request that names no customer may expire the holds of all. Such a violation is only a warning.
 */
import type { Action, Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { keptNamesOf } from '../../../conformance/harness/effects-file/spec.ts';
import { placeholdersIn } from '../../../conformance/io/values.ts';
import { type History, type Operation, precedes, wasRefused } from '../history/history.ts';
import type { RuleViolation } from './rule.ts';

const actionOf = ({ name }: Operation, { actions }: Spec): Action | undefined =>
  actions.find((each) => each.name === name);

/** A cookie or a common header does not count, since the harness sends those with every request. */
function namesCustomer({ routes }: Action, spec: Spec): boolean {
  const stepsOfAll = spec.given.filter(({ once }) => once);
  const shared = stepsOfAll.flatMap((step) => step.routes.flatMap(({ keep = {} }) => Object.keys(keep)));
  const personal = ['order', 'order.uuid', ...keptNamesOf(spec).filter((name) => !shared.includes(name))];
  const text = JSON.stringify(routes);
  return /:(order|id)\b/.test(text) || placeholdersIn(text).some((name) => personal.includes(name));
}

/** The action of another customer that may rightly have changed the effect of the violation's order, if there is one. */
export function actionForAllIn({ order, name }: RuleViolation, spec: Spec, history: History): string | undefined {
  if (order === undefined || name === null) return undefined;
  function mayActForAll(operation: Operation): boolean {
    const action = actionOf(operation, spec);
    if (action === undefined || namesCustomer(action, spec)) return false;
    return action.claims.has(name ?? '') || (action.claims.size === 0 && !action.leaves?.includes(name ?? ''));
  }
  const ofOthers = history.operations.filter((each) => each.meetsOtherAction && each.order !== order.name);
  return ofOthers.find((each) => !wasRefused(each) && mayActForAll(each))?.name;
}

/** By the file, `later` keeps what `success` got: it `leaves` that effect, or it holds or makes the effect in the program's own books. */
function keeps(later: Operation, success: Operation, spec: Spec): boolean {
  const { leaves = [] } = actionOf(later, spec) ?? {};
  const isBooked = (effect: string) => spec.books.some(({ name }) => name === effect);
  const isOnlyBooked = (effect: string) => isBooked(effect) && !spec.effects.some(({ name }) => name === effect);
  const got = Object.keys(success.claims);
  const staysInBooks = (effect: string) => isOnlyBooked(effect) && (later.claims[effect] ?? 'gone') !== 'gone';
  return got.length === 0 ? leaves.length > 0 : got.some((effect) => leaves.includes(effect) || staysInBooks(effect));
}

/** The tested action, if it came between two customers' successes, and the file does not say whether it gives back what the first got. */
export function doubtfulActionBetween(
  success: Operation,
  other: Operation,
  spec: Spec,
  history: History,
): Operation | undefined {
  const later = history.operations.find((each) => each.meetsOtherAction && each.order === success.order);
  if (later === undefined || later === success || wasRefused(later)) return undefined;
  return precedes(success, later) && !precedes(other, later) && !keeps(later, success, spec) ? later : undefined;
}
