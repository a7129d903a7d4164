/**
 * The preset for Adyen's Checkout API. Routes, fields, states and the signature are from @adyen/api-library 32.3.0
 * and Adyen's OpenAPI files (Checkout v72, Webhooks v1). A capture, cancel or refund that passes the first checks gets the
 * response "received", and only a webhook tells how it ended.
 */
import { isoTime } from '../../../io/clock.ts';
import { asText, leavesOf, valueAtDottedName, withField } from '../../../io/values.ts';
import { isCreating, routeFrom, routeOf, type Verb } from '../../effects-file/spec.ts';
import type { ProviderFailure } from '../../events/events.ts';
import { moneyIn } from '../../events/money.ts';
import { type Dialect, extraFieldsOf, PLAIN_DIALECT } from '../dialect.ts';
import type { LedgerEvent } from '../ledger.ts';
import type { MockCall, MockReply } from '../request.ts';
import { type Resource, relatedObjectIdOf } from '../resource.ts';
import { hmac } from '../signatures.ts';
import { integerViolation, lengthViolation, metadataViolation } from './limits.ts';
import type { Preset } from './preset.ts';

const PAYMENTS = '/:version/payments';
const SESSIONS = '/:version/sessions';
const MONEY = { amount: 'amount.value', currency: 'amount.currency' };

const isSession = ({ route }: MockCall): boolean => route.path === SESSIONS;
/** A reversal cancels a hold or refunds a payment, whichever fits. */
const isReversal = ({ route }: MockCall): boolean => route.path.endsWith('/reversals');
const amountOf = ({ money }: Resource, value = money.amount ?? 0) => ({ currency: money.currency, value });

/** Only a card has a brand. The customer of a session pays by card. */
function methodOf({ fields }: Resource): { readonly type: string; readonly brand?: string } {
  const type = asText(valueAtDottedName(fields, 'paymentMethod.type')) ?? 'scheme';
  return type === 'scheme'
    ? { type, brand: asText(valueAtDottedName(fields, 'paymentMethod.brand')) ?? 'visa' }
    : { type };
}

/** Returns the `pspReference` of a modification, such as `capture_n_1`. A rejected refund has no id in the ledger, and gets `rejectedundo_n_1`. */
function referenceOf(verb: Verb, resource: Resource, isRejected: boolean): string {
  if (isRejected) return relatedObjectIdOf(resource, `rejected${verb}`);
  return verb === 'commit' ? relatedObjectIdOf(resource, 'capture') : (resource.refunds.at(-1)?.id ?? '');
}

function sessionResponse({ fields }: MockCall, resource: Resource): object {
  const { merchantAccount, reference, amount = amountOf(resource), returnUrl, mode = 'embedded' } = fields;
  const expiresAt = isoTime(resource.pageExpiresAt ?? resource.created);
  const page = mode === 'hosted' && { url: `https://checkout.adyen.test/${resource.id}` };
  const { id } = resource;
  return { id, sessionData: 'made-up', mode, ...page, amount, expiresAt, merchantAccount, reference, returnUrl };
}

/** A *modification* is Adyen's word for a capture, a cancel or a refund. */
function modificationResponse(call: MockCall, resource: Resource, isRejected: boolean): object {
  const { merchantAccount, reference, amount = amountOf(resource) } = call.fields;
  const pspReference = referenceOf(call.route.verb, resource, isRejected);
  return { pspReference, paymentPspReference: call.id, status: 'received', amount, merchantAccount, reference };
}

function resultCodeOf({ substate }: Resource): string {
  if (substate === 'action') return 'RedirectShopper';
  if (substate === 'failed') return 'Refused';
  return substate === 'pending' ? 'Received' : 'Authorised';
}

function paymentResponse(call: MockCall, resource: Resource): object {
  const resultCode = resultCodeOf(resource);
  if (resultCode === 'RedirectShopper')
    return { resultCode, action: { type: 'redirect', method: 'GET', url: `https://adyen.test/${resource.id}` } };
  const { reference, amount = amountOf(resource) } = call.fields;
  return {
    pspReference: resource.id,
    resultCode,
    ...(resultCode === 'Refused' && { refusalReason: 'Refused', refusalReasonCode: '2' }),
    ...(resultCode === 'Authorised' && { paymentMethod: methodOf(resource) }),
    amount,
    merchantReference: reference,
    ...extraFieldsOf(call, resource, resultCode),
  };
}

function object(call: MockCall, resource: Resource, isRejected = false): object {
  if (isSession(call)) return sessionResponse(call, resource);
  if (isCreating(call.route.verb)) return paymentResponse(call, resource);
  return modificationResponse(call, resource, isRejected);
}

type AdyenError = readonly [status: number, errorCode: string, message: string];

const ERRORS: Readonly<Partial<Record<ProviderFailure, AdyenError>>> = {
  key_in_use: [409, '704', 'request already processed or in progress'],
  internal: [500, '903', 'Internal error'],
};
/** This is Adyen's error for an unknown payment. The preset also gives it for every failure that it has no other error for. */
const DEFAULT_ERROR: AdyenError = [422, '167', 'Original pspReference required for this operation'];

/**
 * A request about a known payment gets a 2xx even if it fails: a declined payment says "Refused", and a modification says "received".
 * `already_exists` is the exception, because its resource is an earlier payment, whose response would say "Authorised".
 */
function failure(kind: ProviderFailure, call: MockCall, resource?: Resource): MockReply {
  if (resource !== undefined && kind !== 'already_exists')
    return { status: kind === 'declined' ? 200 : 201, json: object(call, resource, true) };
  const [status, errorCode, message] = ERRORS[kind] ?? DEFAULT_ERROR;
  const json = { status, errorCode, message, errorType: status === 500 ? 'internal' : 'validation' };
  return { status, json, headers: status === 409 ? { 'transient-error': 'true' } : {} };
}

const MAX_KEY_LENGTH = 64;
const MAX_REFERENCE_LENGTH = 80;
const METADATA = { entries: 20, name: 20, value: 80 };

/** Adyen documents the code 177 for too much metadata. The preset gives 702, that of an unreadable request, for the other limits. */
function invalid({ fields }: MockCall, key: string | null): MockReply | undefined {
  const violation = [
    lengthViolation('Idempotency-Key', key, MAX_KEY_LENGTH),
    integerViolation(fields, MONEY.amount, 0),
    lengthViolation('reference', fields.reference, MAX_REFERENCE_LENGTH),
    metadataViolation(fields, 'metadata', METADATA),
  ].find(Boolean);
  if (violation === undefined) return undefined;
  const { rule, message } = violation;
  const [status, errorCode] = rule === 'metadata' ? [422, '177'] : [400, '702'];
  return { status, summaryForReport: message, json: { status, errorCode, message, errorType: 'validation' } };
}

/** A payment waits for its capture if the request says so, or if the account does. A file describes such an account by writing `prepare`. */
const initialState: Dialect['initialState'] = ({ effect }, fields) =>
  routeOf(effect, 'prepare') !== undefined ||
  asText(valueAtDottedName(fields, 'additionalData.manualCapture')) === 'true'
    ? 'held'
    : 'applied';

const DIALECT: Dialect = {
  ...PLAIN_DIALECT,
  acceptsRepeats: false,
  keepsDeclined: true,
  ignoresPayload: true,
  idPrefix: (call) => (isSession(call) ? 'cs' : 'psp'),
  target: (call, ledger) =>
    ledger.of(call).find((resource) => [resource.id, relatedObjectIdOf(resource, 'psp')].includes(call.id ?? '')),
  money: ({ fields }) => moneyIn(fields, MONEY),
  invalid,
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
    state:
      isCreating(call.route.verb) && valueAtDottedName(json, 'resultCode') !== 'Authorised' ? 'created' : undefined,
  }),
};

const CODES = { commit: 'CAPTURE', abort: 'CANCELLATION', undo: 'REFUND' } as const;

/** The modification that an event is about; undefined if it is about the payment. */
function modificationIn({ kind, resource, call }: LedgerEvent): keyof typeof CODES | undefined {
  if (kind === 'rejected') return call?.route.verb as keyof typeof CODES;
  if (kind === 'committed' || (kind === 'failed' && resource.state === 'held')) return 'commit';
  if (kind === 'aborted') return 'abort';
  return kind === 'undone' || kind === 'undo-failed' ? 'undo' : undefined;
}

function eventCodeOf(event: LedgerEvent): string {
  const { kind, resource, call } = event;
  if (kind === 'aborted' && resource.substate === 'expired') return 'EXPIRE';
  if (call !== undefined && isReversal(call)) return 'CANCEL_OR_REFUND';
  const verb = modificationIn(event);
  return verb === undefined ? 'AUTHORISATION' : CODES[verb];
}

/** The webhook for one of these has the same code as that for a success, with `"success": "false"`. */
const UNSUCCESSFUL: readonly LedgerEvent['kind'][] = ['failed', 'undo-failed', 'rejected'];

/** By these fields, the program's webhook handler finds its session or its order, and learns what a reversal has done. */
function additionalDataOf({ resource, call }: LedgerEvent): object {
  return {
    ...Object.fromEntries(leavesOf(resource.fields.metadata, 'metadata')),
    ...(isSession(resource.call) ? { checkoutSessionId: resource.id } : {}),
    ...(call && isReversal(call) ? { 'modification.action': resource.wasApplied ? 'refund' : 'cancel' } : {}),
  };
}

const events: Preset['webhooks']['events'] = (event) => {
  const { kind, resource, call } = event;
  const [verb, payment] = [modificationIn(event), relatedObjectIdOf(resource, 'psp')];
  const type = eventCodeOf(event);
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
    success: String(!UNSUCCESSFUL.includes(kind)),
  };
  return [{ type, json: { live: 'false', notificationItems: [{ NotificationRequestItem: item }] } }];
};

/** The fields of an item that its signature covers, in order. */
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

/** The signature is a field of each item. */
function withSignatures(json: unknown, secret: string): unknown {
  const items = valueAtDottedName(json, 'notificationItems');
  const signedItems = (Array.isArray(items) ? items : []).map((each: unknown) => {
    const text = SIGNED.map((name) => valueAtDottedName(each, `NotificationRequestItem.${name}`)).join(':');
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
  providerFaults: ['key-busy', 'needs-action'],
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
    scheme: {
      testSecret: 'AB'.repeat(32),
      sign: (json, secret) => ({ json: withSignatures(json, secret), headers: {} }),
    },
  },
  nonSuccessStatuses: {
    failed: { '/resultCode': ['Refused'] },
    pending: { '/resultCode': ['Received', 'RedirectShopper'], '/status': ['received'] },
  },
  liveHost: /-live(-\w+)?\.adyen(payments)?\.com$/,
};
