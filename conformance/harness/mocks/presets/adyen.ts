/**
 * The preset for Adyen's Checkout API. Routes, members, states and the signature are from @adyen/api-library 32.3.0
 * and Adyen's OpenAPI files (Checkout v72, Webhooks v1). A capture, cancel or refund is always answered "received", and
 * only a webhook tells how it ended.
 */
import { isoTime } from '../../../io/clock.ts';
import { asText, fieldOf, leavesOf, withField } from '../../../io/values.ts';
import { isCreating, routeFrom, routeOf, type Verb } from '../../effects-file/spec.ts';
import type { Failure } from '../../events/events.ts';
import { moneyIn } from '../../events/money.ts';
import { type Dialect, extraFieldsOf, PLAIN } from '../dialect.ts';
import type { LedgerEvent } from '../ledger.ts';
import type { Call, Reply } from '../request.ts';
import { aliasOf, type Resource } from '../resource.ts';
import { hmac } from '../signatures.ts';
import type { Preset } from './preset.ts';

const PAYMENTS = '/:version/payments';
const SESSIONS = '/:version/sessions';
const MONEY = { amount: 'amount.value', currency: 'amount.currency' };

const isSession = ({ route }: Call): boolean => route.path === SESSIONS;
const isReversal = ({ route }: Call): boolean => route.path.endsWith('/reversals');
const amountOf = ({ money }: Resource, value = money.amount ?? 0) => ({ currency: money.currency, value });

/** Only a card has a brand. The customer of a session pays by card. */
function methodOf({ fields }: Resource): { readonly type: string; readonly brand?: string } {
  const type = asText(fieldOf(fields, 'paymentMethod.type')) ?? 'scheme';
  return type === 'scheme' ? { type, brand: asText(fieldOf(fields, 'paymentMethod.brand')) ?? 'visa' } : { type };
}

/** The reference of a modification. One that is rejected has changed nothing that could be numbered. */
const referenceOf = (verb: Verb, resource: Resource, isRejected: boolean): string =>
  isRejected
    ? aliasOf(resource, `rejected${verb}`)
    : verb === 'commit'
      ? aliasOf(resource, 'capture')
      : (resource.refunds.at(-1)?.id ?? '');

function object(call: Call, resource: Resource, isRejected = false): object {
  const { verb } = call.route;
  const { merchantAccount, reference, amount = amountOf(resource), returnUrl } = call.fields;
  if (isSession(call)) {
    const expiresAt = isoTime(resource.pageEnd ?? resource.created);
    const { mode = 'embedded' } = call.fields;
    const page = mode === 'hosted' && { url: `https://checkout.adyen.test/${resource.id}` };
    return {
      id: resource.id,
      sessionData: 'made-up',
      mode,
      ...page,
      amount,
      expiresAt,
      merchantAccount,
      reference,
      returnUrl,
    };
  }
  if (!isCreating(verb)) {
    const pspReference = referenceOf(verb, resource, isRejected);
    return { pspReference, paymentPspReference: call.id, status: 'received', amount, merchantAccount, reference };
  }
  if (resource.substate === 'action')
    return {
      resultCode: 'RedirectShopper',
      action: { type: 'redirect', method: 'GET', url: `https://adyen.test/${resource.id}` },
    };
  const resultCode =
    resource.substate === 'failed' ? 'Refused' : resource.substate === 'pending' ? 'Received' : 'Authorised';
  const refusal = resource.substate === 'failed' ? { refusalReason: 'Refused', refusalReasonCode: '2' } : {};
  return {
    pspReference: resource.id,
    resultCode,
    ...refusal,
    ...(resultCode === 'Authorised' && { paymentMethod: methodOf(resource) }),
    amount,
    merchantReference: reference,
    ...extraFieldsOf(call, resource, resultCode),
  };
}

function failure(kind: Failure, call: Call, resource?: Resource): Reply {
  if (resource !== undefined && kind !== 'already_exists')
    return { status: kind === 'declined' ? 200 : 201, json: object(call, resource, true) };
  const [status, errorCode, message] =
    kind === 'key_in_use'
      ? [409, '704', 'request already processed or in progress']
      : kind === 'internal'
        ? [500, '903', 'Internal error']
        : [422, '167', 'Original pspReference required for this operation'];
  const json = { status, errorCode, message, errorType: status === 500 ? 'internal' : 'validation' };
  return { status, json, headers: status === 409 ? { 'transient-error': 'true' } : {} };
}

const initialState: Dialect['initialState'] = ({ effect }, fields) =>
  routeOf(effect, 'prepare') !== undefined || asText(fieldOf(fields, 'additionalData.manualCapture')) === 'true'
    ? 'held'
    : 'applied';

const DIALECT: Dialect = {
  ...PLAIN,
  acceptsRepeats: false,
  keepsDeclined: true,
  ignoresPayload: true,
  idPrefix: (call) => (isSession(call) ? 'cs' : 'psp'),
  target: (call, ledger) =>
    ledger.of(call).find((resource) => [resource.id, aliasOf(resource, 'psp')].includes(call.id ?? '')),
  money: ({ fields }) => moneyIn(fields, MONEY),
  initialState,
  mayDecline: (call) => isCreating(call.route.verb) && !isSession(call),
  awaitsCustomer: isSession,
  unsupportedFeature: ({ fields }) =>
    Number(fields.captureDelayHours) > 0 ? 'a capture after captureDelayHours' : undefined,
  isReleasedByUndo: isReversal,
  forbids: (_, { state, substate }) => state === 'created' && substate === 'failed',
  object,
  failure,
  readResponse: (call, { json }) => ({
    ...moneyIn(json, MONEY),
    state: isCreating(call.route.verb) && fieldOf(json, 'resultCode') !== 'Authorised' ? 'created' : undefined,
  }),
};

const CODES = { commit: 'CAPTURE', abort: 'CANCELLATION', undo: 'REFUND' } as const;

/** The modification that an event is about; undefined if it is about the payment. */
function modificationIn({ kind, resource, call }: LedgerEvent): keyof typeof CODES | undefined {
  if (kind === 'rejected') return call?.route.verb as keyof typeof CODES;
  if (kind === 'committed' || (kind === 'failed' && resource.state === 'held')) return 'commit';
  return kind === 'aborted' ? 'abort' : kind === 'undone' || kind === 'undo-failed' ? 'undo' : undefined;
}

/** By these a handler finds its session or its order, and learns what a reversal has done. */
function additionalDataOf({ resource, call }: LedgerEvent): object {
  return {
    ...Object.fromEntries(leavesOf(resource.fields.metadata, 'metadata')),
    ...(isSession(resource.call) ? { checkoutSessionId: resource.id } : {}),
    ...(call && isReversal(call) ? { 'modification.action': resource.wasApplied ? 'refund' : 'cancel' } : {}),
  };
}

const events: Preset['webhooks']['events'] = (event) => {
  const { kind, resource, call } = event;
  const [verb, payment] = [modificationIn(event), aliasOf(resource, 'psp')];
  const type =
    resource.substate === 'expired' && kind === 'aborted'
      ? 'EXPIRE'
      : call && isReversal(call)
        ? 'CANCEL_OR_REFUND'
        : verb === undefined
          ? 'AUTHORISATION'
          : CODES[verb];
  const moved = verb === 'commit' ? resource.taken : resource.refunds.at(-1)?.amount;
  const item = {
    additionalData: additionalDataOf(event),
    amount: amountOf(resource, kind === 'rejected' ? moneyIn(call?.fields, MONEY).amount : moved),
    eventCode: type,
    eventDate: isoTime(event.at ?? event.resource.created),
    merchantAccountCode: resource.fields.merchantAccount,
    merchantReference: resource.fields.reference,
    paymentMethod: methodOf(resource).brand ?? methodOf(resource).type,
    ...(verb === undefined
      ? { pspReference: payment }
      : { pspReference: referenceOf(verb, resource, kind === 'rejected') || payment, originalReference: payment }),
    success: String(!['failed', 'undo-failed', 'rejected'].includes(kind)),
  };
  return [{ type, json: { live: 'false', notificationItems: [{ NotificationRequestItem: item }] } }];
};

const SIGNED = [
  'pspReference',
  'originalReference',
  'merchantAccountCode',
  'merchantReference',
  'amount.value',
  'amount.currency',
  'eventCode',
  'success',
];

/** The signature is a member of each item. */
function withSignatures(json: unknown, secret: string): unknown {
  const items = fieldOf(json, 'notificationItems');
  const signedItems = (Array.isArray(items) ? items : []).map((each: unknown) => {
    const text = SIGNED.map((name) => fieldOf(each, `NotificationRequestItem.${name}`)).join(':');
    return withField(
      each,
      ['NotificationRequestItem', 'additionalData', 'hmacSignature'],
      hmac(Buffer.from(secret, 'hex'), text, 'base64'),
    );
  });
  return withField(json, ['notificationItems'], signedItems);
}

const modification = (verb: Verb, end: string) =>
  routeFrom(verb, { call: `POST ${PAYMENTS}/:id/${end}`, status: 201, id: '/pspReference' });

export const ADYEN: Preset = {
  key: 'header:Idempotency-Key',
  dialect: DIALECT,
  quirks: ['key-busy'],
  kinds: [
    {
      name: 'pay',
      path: PAYMENTS,
      defaults: MONEY,
      routes: [
        routeFrom('do', { call: `POST ${PAYMENTS}`, id: '/pspReference' }),
        routeFrom('do', { call: `POST ${SESSIONS}`, status: 201 }),
        modification('commit', 'captures'),
        modification('abort', 'cancels'),
        modification('undo', 'refunds'),
        modification('undo', 'reversals'),
      ],
    },
  ],
  replies: { 'POST /:version/paymentMethods': () => ({ paymentMethods: [{ type: 'scheme', name: 'Cards' }] }) },
  webhooks: {
    variable: 'ADYEN_HMAC_KEY',
    types: ['AUTHORISATION', ...Object.values(CODES), 'CANCEL_OR_REFUND', 'EXPIRE'],
    events,
    scheme: { madeUp: 'AB'.repeat(32), sign: (json, secret) => ({ json: withSignatures(json, secret), headers: {} }) },
  },
  words: {
    failed: { '/resultCode': ['Refused'] },
    pending: { '/resultCode': ['Received', 'RedirectShopper'], '/status': ['received'] },
  },
  liveHost: /-live(-\w+)?\.adyen(payments)?\.com$/,
};
