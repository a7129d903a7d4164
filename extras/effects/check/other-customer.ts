/**
 * Excuses violations that another customer's action may rightly have caused, for `check.ts` and `rules/oversold.ts`. When two customers send different actions
 * concurrently (`meetsOtherAction`), the file may not say enough to blame the program. A rental that is paid on its return frees the bike, a request that names
 * no customer may expire the holds of all, and a buyout ends the bids of others. Such a violation is only a warning.
 *
 * A step of the file's `given` that has `once` runs for all customers together, and its `keep` saves values of its response under names. An action that
 * `leaves` an effect does not change it.
 */
import { type Action, keptNamesOf, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { placeholdersIn } from '../../../conformance/io/values.ts';
import { type ClientOperation, precedes, type RunHistory, wasRefused } from '../history/history.ts';
import { hasUndeclaredEffectOn } from './expectations.ts';
import type { RuleInput, RuleViolation } from './rule.ts';

const actionOf = ({ name }: ClientOperation, { actions }: Spec): Action | undefined =>
  actions.find((each) => each.name === name);

const LOGIN_HEADER = /^(authorization|cookie)$/i;

/**
 * Whether the action's requests name their customer: by the order, or by a value that was kept for that customer alone. A login does not count, since a request
 * for all orders needs one too.
 */
function namesCustomer({ routes }: Action, spec: Spec): boolean {
  const stepsOfAll = spec.given.filter(({ once }) => once);
  const shared = stepsOfAll.flatMap((step) => step.routes.flatMap(({ keep = {} }) => Object.keys(keep)));
  const personal = ['order', 'order.uuid', ...keptNamesOf(spec).filter((name) => !shared.includes(name))];
  const text = JSON.stringify(routes, (key, value: unknown) => (LOGIN_HEADER.test(key) ? undefined : value));
  return /:(order|id)\b/.test(text) || placeholdersIn(text).some((name) => personal.includes(name));
}

/** Returns why an action of another customer may rightly have changed the effect of the violation's order, or undefined if none may. */
export function excuseByOtherCustomer({ order, name }: RuleViolation, input: RuleInput): string | undefined {
  if (order === undefined || name === null) return undefined;
  const { spec, history, accounts } = input;
  const actionsOfOthers = history.operations
    .filter((each) => each.meetsOtherAction && each.order !== order.name && !wasRefused(each))
    .flatMap((each) => actionOf(each, spec) ?? []);
  const touching = actionsOfOthers.filter(
    (action) => action.claims.has(name) || hasUndeclaredEffectOn(name, action.name, spec),
  );
  const forAll = touching.find((action) => !namesCustomer(action, spec));
  if (forAll !== undefined)
    return `${forAll.name} of another customer names no order, so it may rightly act on all orders`;
  const isOnlyHeld = accounts.some(
    (each) => each.order === order && each.effect.name === name && each.expected === 'held',
  );
  /** An action that takes the effect may displace a hold. One that undoes its own effect must leave the holds of others alone. */
  const taking = touching.find(({ claims }) => claims.get(name) !== 'gone');
  return isOnlyHeld && taking !== undefined ? `${taking.name} of another customer may rightly end a hold` : undefined;
}

/** Whether, by the file, `later` keeps what `success` got: it `leaves` that effect, or it holds or makes the effect in the program's own books. */
function keeps(later: ClientOperation, success: ClientOperation, spec: Spec): boolean {
  const { leaves = [] } = actionOf(later, spec) ?? {};
  const isBooked = (effect: string) => spec.books.some(({ name }) => name === effect);
  const isOnlyBooked = (effect: string) => isBooked(effect) && !spec.effects.some(({ name }) => name === effect);
  const got = Object.keys(success.claims);
  const staysInBooks = (effect: string) => isOnlyBooked(effect) && (later.claims[effect] ?? 'gone') !== 'gone';
  return got.length === 0 ? leaves.length > 0 : got.some((effect) => leaves.includes(effect) || staysInBooks(effect));
}

/** Returns the tested action if it came between two customers' successes, and the file does not say whether it gives back what the first got. */
export function actionThatMayGiveBack(
  success: ClientOperation,
  other: ClientOperation,
  spec: Spec,
  history: RunHistory,
): ClientOperation | undefined {
  const later = history.operations.find((each) => each.meetsOtherAction && each.order === success.order);
  if (later === undefined || later === success || wasRefused(later)) return undefined;
  return precedes(success, later) && !precedes(other, later) && !keeps(later, success, spec) ? later : undefined;
}
