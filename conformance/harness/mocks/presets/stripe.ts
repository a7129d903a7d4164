/**
 * The preset for Stripe's payments: intents, charges, Checkout sessions and refunds. It was written from stripe-node
 * 23.4.0, whose types and comments are generated from Stripe's OpenAPI specification v2608 (API 2026-12-16.endive).
 */

import { asText, valueAtDottedName } from '../../../io/values.ts';
import { isReverting, type RouteSpec, routeFrom } from '../../effects-file/spec.ts';
import type { ProviderFailure } from '../../events/events.ts';
import { amountFrom, type Money, sumOfAmounts } from '../../events/money.ts';
import type { Dialect, SandboxObservation } from '../dialect.ts';
import type { Ledger } from '../ledger.ts';
import type { MockCall, MockReply } from '../request.ts';
import { type Resource, relatedObjectIdOf } from '../resource.ts';
import type { Preset } from './preset.ts';
import { STRIPE_WEBHOOKS } from './stripe-events.ts';
import { invalid } from './stripe-limits.ts';
import { compileSearchQuery, filterOf, pageOf, unknownFilterIn } from './stripe-lists.ts';
import {
  CHARGES,
  charge,
  expanded,
  hasCharge,
  hasIntent,
  INTENTS,
  intent,
  isTrue,
  itemsOf,
  lineItems,
  otherObject,
  REFUNDS,
  refund,
  refundsOf,
  SESSIONS,
  type StripeObject,
  session,
  wasCreatedAt,
} from './stripe-objects.ts';

const search = (path: string): RouteSpec => routeFrom('list', { call: `GET ${path}/search`, lags: true });

const INTENT_ROUTES: readonly RouteSpec[] = [
  routeFrom('prepare', `POST ${INTENTS}`),
  routeFrom('prepare', `POST ${INTENTS}/:id/confirm`),
  routeFrom('commit', `POST ${INTENTS}/:id/capture`),
  routeFrom('abort', `POST ${INTENTS}/:id/cancel`),
  routeFrom('undo', `POST ${REFUNDS}`),
  routeFrom('list', `GET ${INTENTS}`),
  search(INTENTS),
  routeFrom('list', `GET ${REFUNDS}`),
  routeFrom('read', `GET ${INTENTS}/:id`),
];
const OPTIONAL_ROUTES: readonly RouteSpec[] = [
  // An update changes fields and never the state, so its verb is `read`.
  routeFrom('read', { call: `POST ${INTENTS}/:id`, updates: true }),
  routeFrom('read', `GET ${REFUNDS}/:id`),
  routeFrom('prepare', `POST ${CHARGES}`),
  routeFrom('commit', `POST ${CHARGES}/:id/capture`),
  routeFrom('list', `GET ${CHARGES}`),
  search(CHARGES),
  routeFrom('read', `GET ${CHARGES}/:id`),
  routeFrom('prepare', `POST ${SESSIONS}`),
  routeFrom('abort', `POST ${SESSIONS}/:id/expire`),
  routeFrom('list', `GET ${SESSIONS}`),
  routeFrom('read', `GET ${SESSIONS}/:id`),
  routeFrom('read', `GET ${SESSIONS}/:id/line_items`),
];
const REFUND_ROUTES: readonly RouteSpec[] = [
  routeFrom('list', `GET ${REFUNDS}`),
  routeFrom('read', `GET ${REFUNDS}/:id`),
];

const effectHasRoute = ({ effect }: MockCall, path: string): boolean =>
  effect.routes.some((route) => route.path === path);

/**
 * Whether the call's effect is a payment. One resource of the ledger then stands for an intent with its charge, session and refunds.
 * A file may also count other objects, such as refunds or transfers, as effects of their own. `otherObject` renders those.
 */
const isPayment = (call: MockCall): boolean => effectHasRoute(call, INTENTS);

/** Whether this request goes to the path or below it. */
const isAt = ({ route }: MockCall, path: string): boolean => route.path.startsWith(path);

/** Returns the objects that represent a payment at one of the API's paths: none, one, or several refunds. */
function objectsAt(path: string, resource: Resource): readonly StripeObject[] {
  if (path.startsWith(REFUNDS)) return refundsOf(resource);
  if (path.startsWith(CHARGES)) return hasCharge(resource) ? [charge(resource)] : [];
  if (path.startsWith(SESSIONS)) return wasCreatedAt(resource, SESSIONS) ? [session(resource)] : [];
  return hasIntent(resource) ? [intent(resource)] : [];
}

function target(call: MockCall, ledger: Ledger): Resource | undefined {
  const { id, route, fields } = call;
  if (!isPayment(call)) return ledger.target(call);
  const payments = ledger.of(call);
  if (route.verb === 'undo' && route.path === REFUNDS)
    return fields.charge === undefined
      ? paymentWith(fields.payment_intent, INTENTS, payments)
      : paymentWith(fields.charge, CHARGES, payments);
  return id === undefined ? ledger.target(call) : paymentWith(id, route.path, payments);
}

/** Finds the payment that has an object with this id at this path. The id of a charge is not found among the intents. */
function paymentWith(id: unknown, path: string, payments: readonly Resource[]): Resource | undefined {
  // At the path where it was created, a payment is found by its own id, even if it has no object to show there yet.
  const isOwnId = (payment: Resource) => payment.id === id && path.startsWith(payment.call.route.path);
  return payments.find((payment) => isOwnId(payment) || objectsAt(path, payment).some((object) => object.id === id));
}

/** The amount of a session is known only if each of its items states its price. */
function money(call: MockCall): Money {
  const { fields } = call;
  if (call.route.path !== SESSIONS)
    return { amount: amountFrom(fields.amount_to_capture ?? fields.amount), currency: asText(fields.currency) };
  const items = itemsOf(fields.line_items);
  const total = sumOfAmounts(
    items.map(
      (item) =>
        Number(valueAtDottedName(item, 'price_data.unit_amount')) * Number(valueAtDottedName(item, 'quantity') ?? 1),
    ),
  );
  return {
    amount: total || undefined,
    currency: asText(fields.currency ?? valueAtDottedName(items[0], 'price_data.currency')),
  };
}

function initialState(call: MockCall, fields: Resource['fields']): Resource['state'] {
  if (!isPayment(call)) return call.route.verb === 'prepare' ? 'held' : 'applied';
  if (isAt(call, CHARGES)) return isTrue(fields.capture ?? true) ? 'applied' : 'held';
  const isConfirmed =
    call.id !== undefined || isTrue(fields.confirm) || isAt(call, SESSIONS) || call.effect.customer === true;
  if (!isConfirmed) return 'created';
  return (fields.capture_method ?? valueAtDottedName(fields, 'payment_intent_data.capture_method')) === 'manual'
    ? 'held'
    : 'applied';
}

function object(call: MockCall, resource: Resource): StripeObject {
  if (!isPayment(call)) return otherObject(call, resource);
  if (call.route.path.endsWith('/line_items')) return lineItems(resource);
  const accepted = resource.refunds.find(({ id }) => id === call.id) ?? resource.refunds.at(-1);
  const rendered =
    isAt(call, REFUNDS) && accepted !== undefined
      ? refund(resource, accepted)
      : (objectsAt(call.route.path, resource)[0] ?? charge(resource));
  return expanded(rendered, resource, itemsOf(call.fields.expand).map(String));
}

const errorOf = (status: number, type: string, code: string, about: object = {}): MockReply => ({
  status,
  json: { error: { type, code, message: code.replaceAll('_', ' '), ...about } },
});

function list(call: MockCall, ledger: Ledger): MockReply {
  const { route, fields } = call;
  const isSearch = route.path.endsWith('/search');
  const param = unknownFilterIn(call);
  if (param !== undefined) return errorOf(400, 'invalid_request_error', 'parameter_unknown', { param });
  const test = isSearch ? compileSearchQuery(asText(fields.query) ?? '') : filterOf(call);
  if (test === undefined) return errorOf(400, 'invalid_request_error', 'parameter_invalid', { param: 'query' });
  const all = ledger
    .listable(call)
    .flatMap((resource) =>
      (isPayment(call) ? objectsAt(route.path, resource) : [otherObject(call, resource)]).map((each) => ({
        object: each,
        resource,
      })),
    )
    .filter((item) => test(item.object));
  const [page, hasMore] = pageOf(all.toReversed(), call);
  const paths = itemsOf(fields.expand).map((path) => String(path).replace(/^data\./, ''));
  const data = page.map((item) => (isPayment(call) ? expanded(item.object, item.resource, paths) : item.object));
  const kind = isSearch ? { object: 'search_result', next_page: hasMore ? data.at(-1)?.id : null } : { object: 'list' };
  return { status: 200, json: { ...kind, url: route.path, has_more: hasMore, data } };
}

const ERRORS: Readonly<Record<ProviderFailure, readonly [status: number, type: string, code: string]>> = {
  declined: [402, 'card_error', 'card_declined'],
  not_found: [404, 'invalid_request_error', 'resource_missing'],
  wrong_state: [400, 'invalid_request_error', 'payment_intent_unexpected_state'],
  already_exists: [400, 'invalid_request_error', 'resource_already_exists'],
  key_reused: [400, 'idempotency_error', 'idempotency_key_in_use_with_other_parameters'],
  key_in_use: [409, 'invalid_request_error', 'idempotency_key_in_use'],
  wrong_amount: [400, 'invalid_request_error', 'amount_too_large'],
  wrong_balance: [400, 'invalid_request_error', 'balance_insufficient'],
  internal: [500, 'api_error', 'internal_error'],
};

/** Returns the error code for `wrong_state` at a refund or a charge. For undefined, that of an intent is used. */
function stateCode(call: MockCall, { state, wasApplied, substate }: Resource): string | undefined {
  if (call.route.verb === 'undo') return wasApplied && state === 'reverted' ? 'charge_already_refunded' : undefined;
  if (!isAt(call, CHARGES)) return undefined;
  return substate === 'expired'
    ? 'charge_expired_for_capture'
    : wasApplied
      ? 'charge_already_captured'
      : 'charge_already_refunded';
}

function failure(kind: ProviderFailure, call: MockCall, resource?: Resource): MockReply {
  const [status, type, defaultCode] = ERRORS[kind];
  if (kind === 'internal')
    return { ...errorOf(status, type, defaultCode), headers: { 'stripe-should-retry': 'false' } };
  const decline = kind === 'declined' ? { decline_code: 'generic_decline' } : {};
  if (resource === undefined || !isPayment(call)) return errorOf(status, type, defaultCode, decline);
  return errorOf(status, type, (kind === 'wrong_state' ? stateCode(call, resource) : undefined) ?? defaultCode, {
    ...decline,
    ...(kind === 'declined' ? { charge: relatedObjectIdOf(resource, 'ch') } : {}),
    ...(hasIntent(resource) ? { payment_intent: intent(resource) } : {}),
  });
}

const STATE_OF_STATUS = new Map<unknown, Resource['state']>([
  ['succeeded', 'applied'],
  ['requires_capture', 'held'],
  ['canceled', 'reverted'],
  ['expired', 'reverted'],
]);

/** A pending refund is not among these. It counts as made, since the sandbox does not tell the harness of its end. */
const REFUND_NOT_MADE = ['failed', 'canceled', 'requires_action'];

/** Reads a sandbox's response. `created` means that the request has had no effect, and undefined that it has done what it asks for. */
function stateInResponse(call: MockCall, json: unknown): SandboxObservation['state'] {
  const status = valueAtDottedName(json, 'status');
  const isRefund = valueAtDottedName(json, 'object') === 'refund' || isAt(call, REFUNDS);
  if (isRefund) return REFUND_NOT_MADE.includes(String(status)) ? 'created' : undefined;
  if (status === undefined || isReverting(call.route.verb) || !isPayment(call)) return undefined;
  const isPaidSession = valueAtDottedName(json, 'payment_status') === 'paid';
  if (isPaidSession) return 'applied';
  const isUncapturedCharge = status === 'succeeded' && valueAtDottedName(json, 'captured') === false;
  return isUncapturedCharge ? 'held' : (STATE_OF_STATUS.get(status) ?? 'created');
}

function readResponse(call: MockCall, { json }: MockReply): SandboxObservation {
  const field = (name: string) => valueAtDottedName(json, name);
  const amount = field('amount_received') || field('amount_captured') || field('amount') || field('amount_total');
  // A related object is given by its id, or as a whole if the request has expanded it.
  const aliases = ['latest_charge', 'payment_intent'].flatMap(
    (name) => asText(field(`${name}.id`) ?? field(name)) ?? [],
  );
  const state = stateInResponse(call, json);
  return { amount: Number(amount) || undefined, currency: asText(field('currency')), aliases, state };
}

function unsupportedFeature({ route, fields }: MockCall): string | undefined {
  if (route.path === SESSIONS && (fields.mode === 'subscription' || fields.mode === 'setup'))
    return `a Checkout session for a ${fields.mode}`;
  return isTrue(fields.final_capture ?? true) ? undefined : 'several captures of one payment';
}

const DIALECT: Dialect = {
  acceptsRepeats: false,
  keepsDeclined: true,
  storesErrors: true,
  idPrefix(call) {
    if (!isPayment(call)) return effectHasRoute(call, REFUNDS) ? 're' : call.effect.name;
    return isAt(call, CHARGES) ? 'ch' : isAt(call, SESSIONS) ? 'cs' : 'pi';
  },
  target,
  invalid,
  unsupportedFeature,
  money,
  initialState,
  awaitsCustomer: (call) =>
    isPayment(call) &&
    (isAt(call, SESSIONS) ||
      (call.effect.customer === true && call.route.path === INTENTS && !isTrue(call.fields.confirm))),
  isReleasedByUndo: (_, resource) => wasCreatedAt(resource, CHARGES),
  // A session that the customer has tried to pay has an intent, and can no longer be expired.
  forbids: (call, resource) => isAt(call, SESSIONS) && hasIntent(resource),
  object,
  list,
  failure,
  readResponse,
};

const MONEY = { amount: 'amount', currency: 'currency' };

export const STRIPE: Preset = {
  key: 'header:Idempotency-Key',
  dialect: DIALECT,
  webhooks: STRIPE_WEBHOOKS,
  providerFaults: ['error-stored', 'key-busy', 'needs-action'],
  kinds: [
    { name: 'pay', path: INTENTS, routes: INTENT_ROUTES, optionalRoutes: OPTIONAL_ROUTES, defaults: MONEY },
    { name: 'refund', path: REFUNDS, routes: REFUND_ROUTES, defaults: MONEY },
  ],
  nonSuccessStatuses: { failed: {}, pending: { '/status': ['pending', 'processing', 'requires_action'] } },
  liveKey: /\b[sr]k_(org_)?live_/,
  // For an effects file without a program: how the suite for hooks reserves (a manual capture of 9 euros), finds, posts and releases a payment.
  hooks: {
    routes: [
      routeFrom('prepare', {
        call: `POST ${INTENTS}`,
        form: {
          amount: 900,
          currency: 'eur',
          payment_method: 'pm_card_visa',
          capture_method: 'manual',
          confirm: true,
          metadata: { order: '{order}' },
        },
        // These two fields keep their values in every test, because they are what makes the payment a hold.
        bind: { '/form/capture_method': 'constant', '/form/confirm': 'constant' },
      }),
      routeFrom('list', {
        call: `GET ${INTENTS}/search?query=metadata['order']:'{order}'`,
        each: '/data',
        state: '/status',
        held: ['requires_capture'],
        stands: ['succeeded'],
        gone: ['canceled', 'requires_payment_method'],
      }),
      ...INTENT_ROUTES.filter(({ verb }) => verb === 'commit' || verb === 'abort' || verb === 'read'),
    ],
  },
};
