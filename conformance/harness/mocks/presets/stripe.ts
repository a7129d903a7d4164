/**
 * The preset for Stripe's payments: intents, charges, Checkout sessions and refunds. It was written from stripe-node
 * 23.4.0, whose types and comments are generated from Stripe's OpenAPI specification v2608 (API 2026-12-16.endive).
 */

import { asText, fieldOf } from '../../../io/values.ts';
import { isReverting, type Route, routeFrom } from '../../effects-file/spec.ts';
import type { Failure } from '../../events/events.ts';
import { amountFrom, type Money, sumOf } from '../../events/money.ts';
import type { Dialect, Observed } from '../dialect.ts';
import type { Ledger } from '../ledger.ts';
import type { Call, Reply } from '../request.ts';
import { aliasOf, type Resource } from '../resource.ts';
import type { Preset } from './preset.ts';
import { STRIPE_WEBHOOKS } from './stripe-events.ts';
import { filterOf, pageOf, searchFor, unknownFilterIn } from './stripe-lists.ts';
import {
  CHARGES,
  charge,
  expanded,
  hasCharge,
  hasIntent,
  INTENTS,
  intent,
  isMadeAt,
  isTrue,
  itemsOf,
  lineItems,
  other,
  REFUNDS,
  refund,
  refundsOf,
  SESSIONS,
  type StripeObject,
  session,
} from './stripe-objects.ts';

const search = (path: string): Route => routeFrom('list', { call: `GET ${path}/search`, lags: true });

const INTENT_ROUTES: readonly Route[] = [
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
const FURTHER_ROUTES: readonly Route[] = [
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
const REFUND_ROUTES: readonly Route[] = [routeFrom('list', `GET ${REFUNDS}`), routeFrom('read', `GET ${REFUNDS}/:id`)];

const isAbout = ({ effect }: Call, path: string): boolean => effect.routes.some((route) => route.path === path);
const isAt = ({ route }: Call, path: string): boolean => route.path.startsWith(path);

/** What a payment is at one of the API's paths: no object, one, or several refunds. */
function objectsAt(path: string, resource: Resource): readonly StripeObject[] {
  if (path.startsWith(REFUNDS)) return refundsOf(resource);
  if (path.startsWith(CHARGES)) return hasCharge(resource) ? [charge(resource)] : [];
  if (path.startsWith(SESSIONS)) return isMadeAt(resource, SESSIONS) ? [session(resource)] : [];
  return hasIntent(resource) ? [intent(resource)] : [];
}

/** An id of one kind is not found among the objects of another. */
function target(call: Call, ledger: Ledger): Resource | undefined {
  const { id, route, fields } = call;
  const isRefund = route.verb === 'undo' && route.path === REFUNDS;
  if (!isAbout(call, INTENTS) || (id === undefined && !isRefund)) return ledger.target(call);
  const [path, named] = !isRefund
    ? [route.path, id]
    : fields.charge === undefined
      ? [INTENTS, fields.payment_intent]
      : [CHARGES, fields.charge];
  return ledger
    .of(call)
    .find(
      (resource) =>
        (resource.id === named && path.startsWith(resource.call.route.path)) ||
        objectsAt(path, resource).some((object) => object.id === named),
    );
}

/** The amount of a session is known only if each of its items states its price. */
function money(call: Call): Money {
  const { fields } = call;
  if (call.route.path !== SESSIONS)
    return { amount: amountFrom(fields.amount_to_capture ?? fields.amount), currency: asText(fields.currency) };
  const items = itemsOf(fields.line_items);
  const total = sumOf(
    items.map((item) => Number(fieldOf(item, 'price_data.unit_amount')) * Number(fieldOf(item, 'quantity') ?? 1)),
  );
  return { amount: total || undefined, currency: asText(fields.currency ?? fieldOf(items[0], 'price_data.currency')) };
}

function initialState(call: Call, fields: Resource['fields']): Resource['state'] {
  if (!isAbout(call, INTENTS)) return call.route.verb === 'prepare' ? 'held' : 'applied';
  if (isAt(call, CHARGES)) return isTrue(fields.capture ?? true) ? 'applied' : 'held';
  const isConfirmed =
    call.id !== undefined || isTrue(fields.confirm) || isAt(call, SESSIONS) || call.effect.customer === true;
  if (!isConfirmed) return 'created';
  return (fields.capture_method ?? fieldOf(fields, 'payment_intent_data.capture_method')) === 'manual'
    ? 'held'
    : 'applied';
}

function object(call: Call, resource: Resource): StripeObject {
  if (!isAbout(call, INTENTS)) return other(call, resource);
  if (call.route.path.endsWith('/line_items')) return lineItems(resource);
  const made = resource.refunds.find(({ id }) => id === call.id) ?? resource.refunds.at(-1);
  const whole =
    isAt(call, REFUNDS) && made !== undefined
      ? refund(resource, made)
      : (objectsAt(call.route.path, resource)[0] ?? charge(resource));
  return expanded(whole, resource, itemsOf(call.fields.expand).map(String));
}

const errorOf = (status: number, type: string, code: string, about: object = {}): Reply => ({
  status,
  json: { error: { type, code, message: code.replaceAll('_', ' '), ...about } },
});

function list(call: Call, ledger: Ledger): Reply {
  const { route, fields } = call;
  const isSearch = route.path.endsWith('/search');
  const param = unknownFilterIn(call);
  if (param !== undefined) return errorOf(400, 'invalid_request_error', 'parameter_unknown', { param });
  const test = isSearch ? searchFor(asText(fields.query) ?? '') : filterOf(call);
  if (test === undefined) return errorOf(400, 'invalid_request_error', 'parameter_invalid', { param: 'query' });
  const all = ledger
    .listable(call)
    .flatMap((resource) =>
      (isAbout(call, INTENTS) ? objectsAt(route.path, resource) : [other(call, resource)]).map((each) => ({
        object: each,
        resource,
      })),
    )
    .filter((item) => test(item.object));
  const [page, hasMore] = pageOf(all.toReversed(), call);
  const paths = itemsOf(fields.expand).map((path) => String(path).replace(/^data\./, ''));
  const data = page.map((item) => (isAbout(call, INTENTS) ? expanded(item.object, item.resource, paths) : item.object));
  const kind = isSearch ? { object: 'search_result', next_page: hasMore ? data.at(-1)?.id : null } : { object: 'list' };
  return { status: 200, json: { ...kind, url: route.path, has_more: hasMore, data } };
}

const ERRORS: Readonly<Record<Failure, readonly [status: number, type: string, code: string]>> = {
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

function stateCode(call: Call, { state, wasApplied, substate }: Resource): string | undefined {
  if (call.route.verb === 'undo') return wasApplied && state === 'reverted' ? 'charge_already_refunded' : undefined;
  if (!isAt(call, CHARGES)) return undefined;
  return substate === 'expired'
    ? 'charge_expired_for_capture'
    : wasApplied
      ? 'charge_already_captured'
      : 'charge_already_refunded';
}

function failure(kind: Failure, call: Call, resource?: Resource): Reply {
  const [status, type, usual] = ERRORS[kind];
  if (kind === 'internal') return { ...errorOf(status, type, usual), headers: { 'stripe-should-retry': 'false' } };
  const decline = kind === 'declined' ? { decline_code: 'generic_decline' } : {};
  if (resource === undefined || !isAbout(call, INTENTS)) return errorOf(status, type, usual, decline);
  return errorOf(status, type, (kind === 'wrong_state' ? stateCode(call, resource) : undefined) ?? usual, {
    ...decline,
    ...(kind === 'declined' ? { charge: aliasOf(resource, 'ch') } : {}),
    ...(hasIntent(resource) ? { payment_intent: intent(resource) } : {}),
  });
}

const SHOWN = new Map<unknown, Resource['state']>([
  ['succeeded', 'applied'],
  ['requires_capture', 'held'],
  ['canceled', 'reverted'],
  ['expired', 'reverted'],
]);

/** A refund that is pending counts as made, since the sandbox does not tell the harness of its end. */
function readResponse(call: Call, { json }: Reply): Observed {
  const member = (name: string) => fieldOf(json, name);
  const amount =
    Number(member('amount_received') || member('amount_captured') || member('amount') || member('amount_total')) ||
    undefined;
  const ids = ['latest_charge', 'payment_intent'].flatMap((name) => asText(member(`${name}.id`) ?? member(name)) ?? []);
  const [told, status] = [{ amount, currency: asText(member('currency')), aliases: ids }, member('status')];
  if (member('object') === 'refund' || isAt(call, REFUNDS))
    return {
      ...told,
      state: ['failed', 'canceled', 'requires_action'].includes(String(status)) ? 'created' : undefined,
    };
  if (status === undefined || isReverting(call.route.verb) || !isAbout(call, INTENTS)) return told;
  if (member('payment_status') === 'paid') return { ...told, state: 'applied' };
  const state = SHOWN.get(status) ?? 'created';
  return { ...told, state: state === 'applied' && member('captured') === false ? 'held' : state };
}

function unsupportedFeature({ route, fields }: Call): string | undefined {
  if (route.path === SESSIONS && (fields.mode === 'subscription' || fields.mode === 'setup'))
    return `a Checkout session for a ${fields.mode}`;
  return isTrue(fields.final_capture ?? true) ? undefined : 'several captures of one payment';
}

const DIALECT: Dialect = {
  acceptsRepeats: false,
  keepsDeclined: true,
  storesErrors: true,
  idPrefix(call) {
    if (!isAbout(call, INTENTS)) return isAbout(call, REFUNDS) ? 're' : call.effect.name;
    return isAt(call, CHARGES) ? 'ch' : isAt(call, SESSIONS) ? 'cs' : 'pi';
  },
  target,
  unsupportedFeature,
  money,
  initialState,
  awaitsCustomer: (call) =>
    isAbout(call, INTENTS) &&
    (isAt(call, SESSIONS) ||
      (call.effect.customer === true && call.route.path === INTENTS && !isTrue(call.fields.confirm))),
  isReleasedByUndo: (_, resource) => isMadeAt(resource, CHARGES),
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
  quirks: ['error-stored', 'key-busy'],
  kinds: [
    { name: 'pay', path: INTENTS, routes: INTENT_ROUTES, optionalRoutes: FURTHER_ROUTES, defaults: MONEY },
    { name: 'refund', path: REFUNDS, routes: REFUND_ROUTES, defaults: MONEY },
  ],
  words: { failed: {}, pending: { '/status': ['pending', 'processing', 'requires_action'] } },
  liveKey: /\b[sr]k_(org_)?live_/,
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
