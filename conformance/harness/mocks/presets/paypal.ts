/**
 * The preset for PayPal's orders and payments, both v2. Routes, fields and states are from @paypal/paypal-server-sdk
 * 2.5.0, and errors and events from PayPal's OpenAPI files (Orders 2.13, Payments 2.5, Webhooks 1.11). One payment of
 * the ledger is an order that its buyer has approved, with its authorization, capture and refunds. A partial capture that is
 * not final leaves the rest of the authorization, which a further capture can take, or a void release.
 */
import { isoTime } from '../../../io/clock.ts';
import { asText, fieldOf } from '../../../io/values.ts';
import { isReverting, routeFrom } from '../../effects-file/spec.ts';
import type { Failure } from '../../events/events.ts';
import { isOtherCurrency, type Money, moneyIn } from '../../events/money.ts';
import { type Dialect, extraFieldsOf, type Observed, PLAIN } from '../dialect.ts';
import type { Ledger, LedgerEvent } from '../ledger.ts';
import type { Call, Reply } from '../request.ts';
import { type Refund, type Resource, refundedOf } from '../resource.ts';
import { digestOf, hmac } from '../signatures.ts';
import type { Preset } from './preset.ts';

const ORDERS = '/v2/checkout/orders';
const AUTHORIZATIONS = '/v2/payments/authorizations';
const CAPTURES = '/v2/payments/captures';
const REFUNDS = '/v2/payments/refunds';

const MONEY = { amount: 'amount.value', currency: 'amount.currency_code' };
const isAt = ({ route }: Call, path: string): boolean => route.path.startsWith(path);
const unitOf = (value: unknown): unknown => fieldOf(value, 'purchase_units.0');
const moneyOf = (value: unknown): Money => moneyIn(unitOf(value) ?? value, MONEY);

/** PayPal's ids are upper case: the ledger's `order_n_1` becomes `NORDER1`, and its second refund `re_NORDER1_2` becomes `NBACK1N2`. */
const formatId = (id: string): string =>
  id
    .replace(/^order_(.*)_/, '$1order')
    .replace(/^re_(.*)ORDER(\d+)_/, '$1back$2n')
    .toUpperCase();

/** The order `NORDER1` has the authorization `NAUTH1` and the capture `NCAPT1`. */
const aliasOf = ({ id }: Resource, kind: 'auth' | 'capture'): string =>
  id.replace('ORDER', kind === 'auth' ? 'AUTH' : 'CAPT');

/** For the rest that a partial capture has left on hold, returns the original payment. */
const wholeOf = (resource: Resource): Resource => resource.restOf?.whole ?? resource;
/** A payment, and what each of its partial captures has left. */
const partsOf = (resource: Resource): readonly Resource[] =>
  resource.rest === undefined ? [resource] : [resource, ...partsOf(resource.rest)];

const MAX_DECIMALS = 8;

/** Returns the fields that an authorization, a capture and a refund have in common. An amount has as many decimals as the order's. */
function commonFields(resource: Resource, id: string, status: string, amount = resource.money.amount ?? 0): object {
  const field = (name: string) => asText(fieldOf(unitOf(resource.fields), name));
  const decimalsOfOrder = field(MONEY.amount)?.split('.')[1] ?? '';
  const value = amount.toFixed(Math.min(decimalsOfOrder.length, MAX_DECIMALS));
  const own = { custom_id: field('custom_id'), invoice_id: field('invoice_id') };
  const time = isoTime(resource.created);
  const related = {
    create_time: time,
    update_time: time,
    supplementary_data: { related_ids: { order_id: wholeOf(resource).id } },
  };
  return { id, status, amount: { currency_code: resource.money.currency, value }, ...own, ...related };
}

const hasAuthorizeIntent = ({ fields }: Resource): boolean => fields.intent === 'AUTHORIZE';
/** Whether the order has expired before its buyer approved it. */
const hasLapsed = (resource: Resource): boolean => resource.substate === 'expired' && !hasAuthorizeIntent(resource);
/** Whether the program has tried to authorize or capture the order. Only then does the order list any `payments`. */
const hasPaymentAttempt = (resource: Resource): boolean =>
  (resource.state !== 'created' && !hasLapsed(resource)) ||
  resource.substate === 'pending' ||
  resource.substate === 'failed';

function authorizationStatusOf({ state, substate, wasApplied, restOf }: Resource): string {
  if (wasApplied) return 'CAPTURED';
  if (state === 'held') return restOf === undefined ? 'CREATED' : 'PARTIALLY_CAPTURED';
  if (state === 'reverted') return 'VOIDED';
  return substate === 'failed' ? 'DENIED' : 'PENDING';
}

/** After partial captures, the status of an authorization is that of its last rest. */
function authorization(resource: Resource): object {
  const whole = wholeOf(resource);
  return commonFields(whole, aliasOf(whole, 'auth'), authorizationStatusOf(partsOf(whole).at(-1) ?? whole));
}

function captureStatusOf(resource: Resource): string {
  if (!resource.wasApplied) return resource.substate === 'failed' ? 'DECLINED' : 'PENDING';
  if (resource.state === 'reverted') return 'REFUNDED';
  return refundedOf(resource) > 0 ? 'PARTIALLY_REFUNDED' : 'COMPLETED';
}

const capture = (resource: Resource): object =>
  commonFields(resource, aliasOf(resource, 'capture'), captureStatusOf(resource), resource.taken);

const REFUND_STATES = { pending: 'PENDING', succeeded: 'COMPLETED', failed: 'FAILED' } as const;

/** A refund does not name its order. Only a link leads to its capture. */
function refund(resource: Resource, accepted = resource.refunds.at(-1) as Refund): object {
  const own = Object.entries(accepted.call.fields).filter(([name]) => name === 'custom_id' || name === 'invoice_id');
  return {
    ...commonFields(resource, accepted.id, REFUND_STATES[accepted.state], accepted.amount),
    ...Object.fromEntries(own),
    supplementary_data: undefined,
    links: [{ rel: 'up', method: 'GET', href: `https://api.paypal.test${CAPTURES}/${aliasOf(resource, 'capture')}` }],
  };
}

/** With `fenced`, the mock accepts the refund of a payment that it has never seen. Such a payment has no refund, so the response shows one of 0. */
function refundMeantBy(call: Call, { id, refunds }: Resource): Refund {
  const named = refunds.find((accepted) => accepted.id === call.id || accepted.call === call);
  return named ?? refunds.at(-1) ?? { id, call, state: 'succeeded', amount: 0, currency: undefined };
}

const BUYER = {
  name: { given_name: 'A', surname: 'Customer' },
  email_address: 'customer@example.test',
  address: { country_code: 'US' },
};
const BUYER_ID = 'MADEUPBUYER23';

const hasWallet = ({ fields }: Resource): boolean => fieldOf(fields, 'payment_source.paypal') !== undefined;

function orderStatusOf(resource: Resource, isApproved: boolean): string {
  if (hasPaymentAttempt(resource)) return 'COMPLETED';
  if (hasLapsed(resource)) return 'VOIDED';
  if (resource.substate === 'action') return 'PAYER_ACTION_REQUIRED';
  if (isApproved) return 'APPROVED';
  return hasWallet(resource) ? 'PAYER_ACTION_REQUIRED' : 'CREATED';
}

/** The simulated buyer approves at once. So only the response that creates an order shows it unapproved, and any request by its id does not. */
function order(call: Call, resource: Resource, isApproved = call.id !== undefined): object {
  const buyer = {
    payer: { ...BUYER, payer_id: BUYER_ID },
    ...((hasWallet(resource) || resource.fields.payment_source === undefined) && {
      payment_source: { paypal: { ...BUYER, account_id: BUYER_ID } },
    }),
  };
  const status = orderStatusOf(resource, isApproved);
  const hasCaptures = resource.wasApplied || !hasAuthorizeIntent(resource);
  const captured = partsOf(resource).filter((each) => each === resource || each.wasApplied);
  const payments = {
    ...(hasAuthorizeIntent(resource) && { authorizations: [authorization(resource)] }),
    ...(hasCaptures && { captures: captured.map(capture) }),
  };
  const unit = {
    reference_id: 'default',
    ...(unitOf(resource.fields) as object),
    ...(hasPaymentAttempt(resource) ? { payments } : {}),
  };
  const links = [
    {
      rel: hasWallet(resource) ? 'payer-action' : 'approve',
      method: 'GET',
      href: `https://www.paypal.test/checkoutnow?token=${resource.id}`,
    },
  ];
  return {
    id: resource.id,
    intent: resource.fields.intent,
    status,
    ...(isApproved && buyer),
    purchase_units: [unit],
    create_time: isoTime(resource.created),
    links,
    ...extraFieldsOf(call, resource, status),
  };
}

function object(call: Call, resource: Resource): object {
  const { verb } = call.route;
  if (isAt(call, ORDERS)) return order(call, resource);
  if (verb === 'undo' || isAt(call, REFUNDS)) return refund(resource, refundMeantBy(call, resource));
  return verb === 'commit' || isAt(call, CAPTURES) ? capture(resource) : authorization(resource);
}

/** Returns the ids by which a request at this path can name the payment. */
function idsAt(call: Call, resource: Resource): readonly string[] {
  if (isAt(call, ORDERS)) return [resource.id];
  if (isAt(call, REFUNDS)) return resource.refunds.map(({ id }) => id);
  return hasPaymentAttempt(resource)
    ? [aliasOf(resource, isAt(call, CAPTURES) ? 'capture' : 'auth'), ...resource.aliases]
    : [];
}

/** A request about an authorization is about what is still on hold: the last rest. */
function target(call: Call, ledger: Ledger): Resource | undefined {
  const isNamed = (resource: Resource) => idsAt(call, resource).includes(call.id ?? '');
  const payments = ledger.of(call);
  if (!isAt(call, AUTHORIZATIONS)) return payments.flatMap(partsOf).find(isNamed);
  const whole = payments.find(isNamed);
  return whole && partsOf(whole).at(-1);
}

/** An order that comes with a card or a stored token needs no buyer, and is carried out at once. */
function initialState(call: Call, fields: Resource['fields']): Resource['state'] {
  if (call.route.path !== ORDERS) return call.route.path.endsWith('/authorize') ? 'held' : 'applied';
  const isDirect = ['card.number', 'card.vault_id', 'paypal.vault_id', 'token'].some((name) =>
    fieldOf(fields.payment_source, name),
  );
  return !isDirect ? 'created' : fields.intent === 'AUTHORIZE' ? 'held' : 'applied';
}

const isAgainstIntent = ({ route }: Call, resource: Resource): boolean =>
  route.path === `${ORDERS}/:id/${hasAuthorizeIntent(resource) ? 'capture' : 'authorize'}`;

/** Returns PayPal's name (`issue`) for a request that the payment's state does not allow. */
function stateIssue(call: Call, resource: Resource | undefined): string {
  const { verb } = call.route;
  if (resource !== undefined && isAgainstIntent(call, resource)) return 'ACTION_DOES_NOT_MATCH_INTENT';
  if (verb === 'undo') return resource?.wasApplied === true ? 'CAPTURE_FULLY_REFUNDED' : 'PENDING_CAPTURE';
  if (verb === 'abort') return resource?.wasApplied === true ? 'PREVIOUSLY_CAPTURED' : 'PREVIOUSLY_VOIDED';
  if (verb !== 'commit')
    return resource && hasAuthorizeIntent(resource) ? 'ORDER_ALREADY_AUTHORIZED' : 'ORDER_ALREADY_CAPTURED';
  if (resource?.substate === 'expired') return 'AUTHORIZATION_EXPIRED';
  if (resource?.state === 'created' && resource.substate === 'failed') return 'AUTHORIZATION_DENIED';
  return resource?.state === 'reverted' && !resource.wasApplied
    ? 'AUTHORIZATION_VOIDED'
    : 'AUTHORIZATION_ALREADY_CAPTURED';
}

function issueOf(kind: Failure, call: Call, resource: Resource | undefined): string {
  const { verb, path } = call.route;
  if (kind === 'wrong_state') return stateIssue(call, resource);
  if (kind === 'declined')
    return verb === 'commit' || path.endsWith('/authorize') ? 'TRANSACTION_REFUSED' : 'INSTRUMENT_DECLINED';
  if (isOtherCurrency(moneyOf(call.fields), resource?.money ?? {}))
    return verb === 'undo' ? 'REFUND_CAPTURE_CURRENCY_MISMATCH' : 'AUTH_CAPTURE_CURRENCY_MISMATCH';
  return verb === 'undo' ? 'REFUND_AMOUNT_EXCEEDED' : 'MAX_CAPTURE_AMOUNT_EXCEEDED';
}

const ERRORS: Readonly<Partial<Record<Failure, readonly [issue: string, status?: number, name?: string]>>> = {
  not_found: ['INVALID_RESOURCE_ID', 404, 'RESOURCE_NOT_FOUND'],
  already_exists: ['DUPLICATE_INVOICE_ID'],
  key_reused: ['DUPLICATE_REQUEST_ID'],
  key_in_use: ['PREVIOUS_REQUEST_IN_PROGRESS', 409, 'RESOURCE_CONFLICT'],
  internal: ['INTERNAL_SERVICE_ERROR', 500, 'INTERNAL_SERVER_ERROR'],
};

function failure(kind: Failure, call: Call, resource?: Resource): Reply {
  const [issue, status = 422, name = 'UNPROCESSABLE_ENTITY'] = ERRORS[kind] ?? [issueOf(kind, call, resource)];
  const message = issue.toLowerCase().replaceAll('_', ' ');
  return { status, json: { name, message, debug_id: '0', details: [{ issue, description: message }] } };
}

function readResponse(call: Call, { json }: Reply): Observed {
  const payments = ['captures', 'authorizations'].map((name) => fieldOf(unitOf(json), `payments.${name}.0`));
  const paid = isAt(call, ORDERS) ? (payments[0] ?? payments[1]) : json;
  const status = asText(fieldOf(paid, 'status')) ?? '';
  const observed = {
    ...moneyOf(paid),
    aliases: [...payments, paid].flatMap((each) => asText(fieldOf(each, 'id')) ?? []),
  };
  if (isReverting(call.route.verb) || isAt(call, REFUNDS))
    return { ...observed, aliases: [], state: /^(FAILED|CANCELLED)$/.test(status) ? 'created' : undefined };
  return { ...observed, state: status === 'COMPLETED' ? 'applied' : status === 'CREATED' ? 'held' : 'created' };
}

function successStatus(call: Call, isReplay: boolean): number | undefined {
  if (call.route.verb === 'abort')
    return String(call.request.raw.headers.prefer).includes('representation') ? 200 : 204;
  return isReplay && isAt(call, ORDERS) ? 200 : undefined;
}

const DIALECT: Dialect = {
  ...PLAIN,
  acceptsRepeats: false,
  replaysLatest: true,
  idPrefix: () => 'order',
  formatId,
  unsupportedFeature: ({ fields }) =>
    fieldOf(fields, 'purchase_units.1') === undefined ? undefined : 'several purchase units',
  target,
  keepsRest: ({ fields }) => fields.final_capture !== true,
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
  Partial<Record<LedgerEvent['kind'], readonly [type: string, render: (resource: Resource) => object]>>
> = {
  approved: [APPROVED, (resource) => order(resource.call, resource, true)],
  held: ['PAYMENT.AUTHORIZATION.CREATED', authorization],
  aborted: ['PAYMENT.AUTHORIZATION.VOIDED', authorization],
  done: ['PAYMENT.CAPTURE.COMPLETED', capture],
  committed: ['PAYMENT.CAPTURE.COMPLETED', capture],
  failed: ['PAYMENT.CAPTURE.DECLINED', capture],
  undone: ['PAYMENT.CAPTURE.REFUNDED', refund],
};

/** Only the mock can check this signature, when the program asks it to. The secret is the id of the webhook. */
const signatureOf = (secret: unknown, time: unknown, event: unknown): string =>
  hmac(String(secret), `${time}|${JSON.stringify(event)}`, 'base64');

export const PAYPAL: Preset = {
  key: 'header:PayPal-Request-Id',
  dialect: DIALECT,
  quirks: ['key-busy'],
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
      const [type, render] = EVENTS[kind] ?? [];
      if (type === undefined) return [];
      const resource_type =
        type === APPROVED ? 'checkout-order' : render === refund ? 'refund' : type.split('.')[1]?.toLowerCase();
      const about = {
        create_time: isoTime(at),
        event_type: type,
        resource_type,
        resource_version: '2.0',
      };
      return [{ type, json: { id: newId(), ...about, resource: render?.(resource) } }];
    },
    scheme: {
      madeUp: 'MADEUPWEBHOOKID',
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
  words: {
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
