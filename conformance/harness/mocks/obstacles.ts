/**
 * Decides whether the state of the ledger lets a write proceed. Nothing here changes the ledger; `mock.ts` acts on the result.
 *
 * | State of the resource | commit        | abort                                   | undo                                  |
 * | --------------------- | ------------- | --------------------------------------- | ------------------------------------- |
 * | created               | `wrong_state` | proceeds                                | `wrong_state`                         |
 * | held                  | proceeds      | proceeds                                | proceeds, if undo also releases holds |
 * | applied               | repeat        | `wrong_state`                           | proceeds                              |
 * | reverted              | `wrong_state` | repeat, or `wrong_state` after a refund | repeat                                |
 */
import { valueAtDottedName } from '../../io/values.ts';
import type { WrittenReply } from '../effects-file/provider-schema.ts';
import { isCreating, routeOf } from '../effects-file/spec.ts';
import type { ProviderFailure } from '../events/events.ts';
import { amountFrom, isOtherCurrency } from '../events/money.ts';
import type { Dialect } from './dialect.ts';
import type { Ledger } from './ledger.ts';
import { orderFieldOfCall, orderFieldOfResource } from './matching.ts';
import type { MockCall } from './request.ts';
import { isHeldOrApplied, type Resource, type ResourceState, remainingAmountOf } from './resource.ts';

export type Obstacle =
  /** The resource is already in the state that the request asks for. The provider may or may not call that an error. */
  | { readonly kind: 'repeat'; readonly resource: Resource }
  /** The request fails. `template` is the response that the effects file gives for this failure. */
  | {
      readonly kind: ProviderFailure;
      readonly resource?: Resource | undefined;
      readonly template?: WrittenReply | undefined;
    };

/** Returns what keeps the request from having an effect, or undefined if it may proceed. The first rule that applies wins. */
export function obstacleTo(call: MockCall, ledger: Ledger, dialect: Dialect): Obstacle | undefined {
  const { verb, unchecked } = call.route;
  // With `unchecked` in the effects file, an undo pays out whatever the state is.
  const isUncheckedUndo = verb === 'undo' && unchecked === true;
  if (verb === 'read' || isUncheckedUndo) return undefined;
  if (isCreating(verb)) return obstacleToCreating(call, ledger, dialect);

  const resource = dialect.target(call, ledger);
  if (resource === undefined) return { kind: 'not_found' };
  if (resource.substate === 'pending' || dialect.forbids?.(call, resource)) return { kind: 'wrong_state', resource };
  if (!statesThatAllow(call, resource, dialect).includes(resource.state))
    return isAlreadyDone(call, resource) ? { kind: 'repeat', resource } : { kind: 'wrong_state', resource };

  const money = dialect.money(call);
  const isTooMuch = (money.amount ?? 0) > (remainingAmountOf(resource) ?? Number.POSITIVE_INFINITY);
  return isTooMuch || isOtherCurrency(money, resource.money) ? { kind: 'wrong_amount', resource } : undefined;
}

/** Returns the states from which this commit, abort or undo can move the resource. */
function statesThatAllow(call: MockCall, resource: Resource, dialect: Dialect): readonly ResourceState[] {
  if (call.route.verb === 'commit') return ['held'];
  if (call.route.verb === 'abort') return ['held', 'created'];
  const undoReleasesHolds = dialect.isReleasedByUndo?.(call, resource) || routeOf(call.effect, 'abort') === undefined;
  return undoReleasesHolds ? ['applied', 'held'] : ['applied'];
}

function isAlreadyDone({ route: { verb } }: MockCall, { state, wasApplied }: Resource): boolean {
  if (verb === 'commit') return state === 'applied';
  // A payment that was captured and then refunded is reverted too, but no abort has done that.
  if (verb === 'abort') return state === 'reverted' && !wasApplied;
  return state === 'reverted';
}

/** A creating request may name its resource, as `PUT /seats/:id` or Stripe's `POST /v1/payment_intents/:id/confirm` do. */
export const namedResource = (call: MockCall, ledger: Ledger, dialect: Dialect): Resource | undefined =>
  call.id === undefined ? undefined : dialect.target(call, ledger);

const isLiveOrPending = (resource: Resource): boolean => isHeldOrApplied(resource) || resource.substate === 'pending';

function obstacleToCreating(call: MockCall, ledger: Ledger, dialect: Dialect): Obstacle | undefined {
  const { effect, route } = call;
  const named = namedResource(call, ledger, dialect);
  if (named !== undefined && dialect.forbids?.(call, named)) return { kind: 'wrong_state', resource: named };
  if (named !== undefined && isLiveOrPending(named)) return { kind: 'repeat', resource: named };

  // A lenient provider lets the caller choose an id, and reuse that of a reverted resource. A strict one only confirms what it has created.
  const mustNameCreatedResource = call.id !== undefined && !dialect.acceptsRepeats;
  if (mustNameCreatedResource && named === undefined) return { kind: 'not_found' };
  if (mustNameCreatedResource && named?.state !== 'created') return { kind: 'wrong_state', resource: named };

  if (effect.fenced === true && isFencedOff(call, named, ledger)) return { kind: 'wrong_state' };

  // With `unique` in the effects file, the provider refuses a second resource that has the same value in the field `same`.
  const isDuplicated = (resource: Resource) =>
    isLiveOrPending(resource) && orderFieldOfResource(call, resource) === orderFieldOfCall(call);
  const existing = effect.unique === true ? ledger.of(call).find(isDuplicated) : undefined;
  if (existing !== undefined) return { kind: 'already_exists', resource: existing, template: route.repeat };

  return obstacleOfBalance(call, ledger, dialect);
}

/** With `fenced` in the effects file, a provider refuses to create again what has been reverted for the same id or order. */
function isFencedOff(call: MockCall, named: Resource | undefined, ledger: Ledger): boolean {
  const mayBeOfSameOrder = (resource: Resource) =>
    call.effect.same === undefined
      ? resource.subject === '' || resource.subject === (ledger.subjectOf(call) ?? resource.subject)
      : orderFieldOfResource(call, resource) === orderFieldOfCall(call);
  const isMeant = (resource: Resource) => (call.id === undefined ? mayBeOfSameOrder(resource) : resource === named);
  return ledger.of(call).some((resource) => resource.state === 'reverted' && isMeant(resource));
}

/** With `balance` in the effects file, each resource draws on an account. The field `expected` says what the caller believes is left. */
function obstacleOfBalance(call: MockCall, ledger: Ledger, dialect: Dialect): Obstacle | undefined {
  const { effect, fields } = call;
  if (effect.balance === undefined) return undefined;
  const balance = ledger.balance(effect, fields);
  const { expected } = effect.balance;
  if (expected !== undefined && amountFrom(valueAtDottedName(fields, expected)) !== balance)
    return { kind: 'wrong_balance' };
  return (dialect.money(call).amount ?? 0) > balance ? { kind: 'wrong_amount' } : undefined;
}
