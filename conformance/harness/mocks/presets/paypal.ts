/**
 * The preset for PayPal's orders and payments, both v2. Routes, fields and states are from @paypal/paypal-server-sdk
 * 2.5.0, and errors and events from PayPal's OpenAPI files (Orders 2.13, Payments 2.5, Webhooks 1.11). One payment of
 * the ledger is an order that its buyer has approved, with its authorization, capture and refunds. A partial capture that is
 * not final leaves the rest of the authorization, which a further capture can take, or a void release.
 * `paypal-objects.ts` renders the objects, and `paypal-errors.ts` the errors.
 */
import { isoTime } from '../../../io/clock.ts';
import { asText, valueAtDottedName } from '../../../io/values.ts';
import { isReverting, routeFrom } from '../../effects-file/spec.ts';
import { type Dialect, PLAIN_DIALECT, type SandboxObservation } from '../dialect.ts';
import type { Ledger, LedgerEvent } from '../ledger.ts';
import type { MockCall, MockReply } from '../request.ts';
import type { Resource } from '../resource.ts';
import { digestOf, hmac } from '../signatures.ts';
import { failure, invalid, isAgainstIntent } from './paypal-errors.ts';
import {
  AUTHORIZATIONS,
  aliasOf,
  authorization,
  CAPTURES,
  capture,
  formatId,
  hasPaymentAttempt,
  isRouteBelow,
  MONEY,
  moneyOf,
  ORDERS,
  object,
  order,
  purchaseUnitOf,
  REFUNDS,
  refund,
  withUncapturedRests,
} from './paypal-objects.ts';
import type { Preset } from './preset.ts';

/** Returns the ids by which a request at this path can name the payment. */
function idsAt(call: MockCall, resource: Resource): readonly string[] {
  if (isRouteBelow(call, ORDERS)) return [resource.id];
  if (isRouteBelow(call, REFUNDS)) return resource.refunds.map(({ id }) => id);
  return hasPaymentAttempt(resource)
    ? [aliasOf(resource, isRouteBelow(call, CAPTURES) ? 'capture' : 'auth'), ...resource.aliases]
    : [];
}

/** A request about an authorization is about what is still on hold: the last rest. */
function target(call: MockCall, ledger: Ledger): Resource | undefined {
  const isNamed = (resource: Resource) => idsAt(call, resource).includes(call.id ?? '');
  const payments = ledger.of(call);
  if (!isRouteBelow(call, AUTHORIZATIONS)) return payments.flatMap(withUncapturedRests).find(isNamed);
  const whole = payments.find(isNamed);
  return whole && withUncapturedRests(whole).at(-1);
}

/** An order that comes with a card or a stored token needs no buyer, and is carried out at once. */
function initialState(call: MockCall, fields: Resource['fields']): Resource['state'] {
  if (call.route.path !== ORDERS) return call.route.path.endsWith('/authorize') ? 'held' : 'applied';
  const isDirect = ['card.number', 'card.vault_id', 'paypal.vault_id', 'token'].some((name) =>
    valueAtDottedName(fields.payment_source, name),
  );
  return !isDirect ? 'created' : fields.intent === 'AUTHORIZE' ? 'held' : 'applied';
}

/** The status of a capture or an authorization, in the ledger's words. PayPal calls an authorization that is on hold CREATED. */
function stateOfStatus(status: string): Resource['state'] {
  if (status === 'COMPLETED') return 'applied';
  return status === 'CREATED' ? 'held' : 'created';
}

/**
 * Reads a response of PayPal's sandbox. For an order, its first capture counts, or else its first authorization. For a refund or a void,
 * the state `created` says that it has had no effect, and undefined that it has gone as the route intends.
 */
function readResponse(call: MockCall, { json }: MockReply): SandboxObservation {
  const payments = ['captures', 'authorizations'].map((name) =>
    valueAtDottedName(purchaseUnitOf(json), `payments.${name}.0`),
  );
  const paid = isRouteBelow(call, ORDERS) ? (payments[0] ?? payments[1]) : json;
  const status = asText(valueAtDottedName(paid, 'status')) ?? '';
  const observed = {
    ...moneyOf(paid),
    aliases: [...payments, paid].flatMap((each) => asText(valueAtDottedName(each, 'id')) ?? []),
  };
  if (isReverting(call.route.verb) || isRouteBelow(call, REFUNDS))
    return { ...observed, aliases: [], state: /^(FAILED|CANCELLED)$/.test(status) ? 'created' : undefined };
  return { ...observed, state: stateOfStatus(status) };
}

function successStatus(call: MockCall, isReplay: boolean): number | undefined {
  if (call.route.verb === 'abort')
    return String(call.request.raw.headers.prefer).includes('representation') ? 200 : 204;
  return isReplay && isRouteBelow(call, ORDERS) ? 200 : undefined;
}

const DIALECT: Dialect = {
  ...PLAIN_DIALECT,
  acceptsRepeats: false,
  replaysLatest: true,
  idPrefix: () => 'order',
  formatId,
  unsupportedFeature: ({ fields }) =>
    valueAtDottedName(fields, 'purchase_units.1') === undefined ? undefined : 'several purchase units',
  target,
  invalid,
  keepsUncapturedOnHold: ({ fields }) => fields.final_capture !== true,
  money: ({ fields }) => moneyOf(fields),
  initialState,
  mayDecline: (call) => initialState(call, call.fields) !== 'created',
  forbids: isAgainstIntent,
  successStatus,
  object,
  failure,
  readResponse,
};

const APPROVED = 'CHECKOUT.ORDER.APPROVED';

const EVENTS: Readonly<
  Partial<
    Record<LedgerEvent['kind'], readonly [type: string, resourceType: string, render: (resource: Resource) => object]>
  >
> = {
  approved: [APPROVED, 'checkout-order', (resource) => order(resource.call, resource, true)],
  held: ['PAYMENT.AUTHORIZATION.CREATED', 'authorization', authorization],
  aborted: ['PAYMENT.AUTHORIZATION.VOIDED', 'authorization', authorization],
  done: ['PAYMENT.CAPTURE.COMPLETED', 'capture', capture],
  committed: ['PAYMENT.CAPTURE.COMPLETED', 'capture', capture],
  failed: ['PAYMENT.CAPTURE.DECLINED', 'capture', capture],
  undone: ['PAYMENT.CAPTURE.REFUNDED', 'refund', refund],
};

/** Only the mock can check this signature, when the program asks it to. The secret is the id of the webhook. */
const signatureOf = (secret: unknown, time: unknown, event: unknown): string =>
  hmac(String(secret), `${time}|${JSON.stringify(event)}`, 'base64');

export const PAYPAL: Preset = {
  key: 'header:PayPal-Request-Id',
  dialect: DIALECT,
  providerFaults: ['key-busy', 'needs-action'],
  kinds: [
    {
      name: 'pay',
      path: ORDERS,
      defaults: MONEY,
      routes: [
        ...['', '/:id/capture', '/:id/authorize'].map((end) =>
          routeFrom('prepare', { call: `POST ${ORDERS}${end}`, status: 201 }),
        ),
        routeFrom('commit', { call: `POST ${AUTHORIZATIONS}/:id/capture`, status: 201 }),
        routeFrom('abort', `POST ${AUTHORIZATIONS}/:id/void`),
        routeFrom('undo', { call: `POST ${CAPTURES}/:id/refund`, status: 201 }),
        ...[ORDERS, AUTHORIZATIONS, CAPTURES, REFUNDS].map((path) => routeFrom('read', `GET ${path}/:id`)),
      ],
    },
  ],
  replies: {
    'POST /v1/oauth2/token': () => ({ access_token: 'made-up', token_type: 'Bearer', expires_in: 32_400 }),
    'POST /v1/notifications/verify-webhook-signature': ({
      webhook_id,
      transmission_time,
      transmission_sig,
      webhook_event,
    }) => ({
      verification_status:
        transmission_sig === signatureOf(webhook_id, transmission_time, webhook_event) ? 'SUCCESS' : 'FAILURE',
    }),
  },
  webhooks: {
    variable: 'PAYPAL_WEBHOOK_ID',
    types: Object.values(EVENTS).map(([type]) => type),
    onlyIfListed: [APPROVED],
    events({ kind, resource, at = resource.created }, newId) {
      const [type, resource_type, render] = EVENTS[kind] ?? [];
      if (type === undefined) return [];
      const about = {
        create_time: isoTime(at),
        event_type: type,
        resource_type,
        resource_version: '2.0',
      };
      return [{ type, json: { id: newId(), ...about, resource: render?.(resource) } }];
    },
    scheme: {
      testSecret: 'MADEUPWEBHOOKID',
      sign(json, secret, seconds) {
        const time = isoTime(seconds);
        const headers = {
          'paypal-auth-algo': 'SHA256withRSA',
          'paypal-cert-url': 'https://api.paypal.test/v1/notifications/certs/made-up',
          'paypal-transmission-id': digestOf([json, time]),
          'paypal-transmission-time': time,
          'paypal-transmission-sig': signatureOf(secret, time, json),
        };
        return { json, headers };
      },
    },
  },
  nonSuccessStatuses: {
    failed: {},
    pending: {
      '/status': ['PENDING', 'PAYER_ACTION_REQUIRED'],
      '/purchase_units/0/payments/captures/0/status': ['PENDING'],
      '/purchase_units/0/payments/authorizations/0/status': ['PENDING'],
    },
  },
  liveKey: /\baccess_token\$production\$/,
  liveHost: /^api(-m)?\.paypal\.com$/,
};
