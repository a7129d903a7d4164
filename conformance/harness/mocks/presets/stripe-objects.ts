/**
 * Stripe's objects, as much of them as clients act on. One payment of the ledger is a payment intent, its charge, its
 * refunds and perhaps a Checkout session, whose ids differ in their prefix.
 */
import { asText, isObject, valueAtDottedName } from '../../../io/values.ts';
import { extraFieldsOf } from '../dialect.ts';
import type { MockCall } from '../request.ts';
import {
  isHeldOrApplied,
  type Refund,
  type Resource,
  refundedAmountOf,
  relatedObjectIdOf,
  remainingAmountOf,
} from '../resource.ts';

export const INTENTS = '/v1/payment_intents';
export const CHARGES = '/v1/charges';
export const REFUNDS = '/v1/refunds';
export const SESSIONS = '/v1/checkout/sessions';

export type StripeObject = Readonly<Record<string, unknown>>;

export const isTrue = (value: unknown): boolean => asText(value)?.toLowerCase() === 'true';
export const itemsOf = (value: unknown): readonly unknown[] => (isObject(value) ? Object.values(value) : []);
export const wasCreatedAt = ({ call }: Resource, path: string): boolean => call.route.path === path;

/**
 * Whether a card was ever tried for the payment: it is or was held or applied, or the attempt is pending or was declined. Stripe makes
 * the charge at that moment. A released hold is recognized by the amount that it has `taken`.
 */
const hasTried = (resource: Resource): boolean =>
  resource.wasApplied ||
  resource.taken !== undefined ||
  isHeldOrApplied(resource) ||
  resource.substate === 'failed' ||
  resource.substate === 'pending';

/** A session has an intent only once the customer has tried to pay, and a payment made at /v1/charges has none. */
export const hasIntent = (resource: Resource): boolean =>
  wasCreatedAt(resource, SESSIONS) ? hasTried(resource) : !wasCreatedAt(resource, CHARGES);
export const hasCharge = hasTried;

const DECLINE = {
  type: 'card_error',
  code: 'card_declined',
  decline_code: 'generic_decline',
  message: 'Your card was declined.',
};

const INTEGERS =
  /^((\w+_)?(amount|count)|(start|end)_date|expires_(at|after_\w+)|(max|min)imum(_length)?|payments_per_period|quantity|unit_cost)$/;
const BOOLEANS = /^(enabled|optional|allow_promotion_codes|off_session|capture|(request|require)_\w+)$/;

/**
 * Converts the strings of a request's form to the JSON types of Stripe's responses, by the name of each field. The form
 * `amount=900&capture=true&description=&tags[0]=a` becomes `{ amount: 900, capture: true, description: null, tags: ['a'] }`.
 * `metadata` stays as it is, and `line_items` is dropped, because Stripe does not repeat it.
 */
function typed(value: unknown, name = ''): unknown {
  if (name === 'metadata') return isObject(value) ? value : {};
  if (isObject(value)) {
    if (name !== '' && Object.hasOwn(value, '0')) return itemsOf(value).map((each) => typed(each));
    const fields = Object.entries(value).filter(([field]) => field !== 'line_items');
    return Object.fromEntries(fields.map(([field, each]) => [field, typed(each, field)]));
  }
  if (INTEGERS.test(name) && /^-?\d+$/.test(String(value))) return Number(value);
  if (BOOLEANS.test(name) && /^(true|false)$/i.test(String(value))) return isTrue(value);
  return value === '' ? null : value;
}

/** Fields of a request that tell Stripe what to do, and appear in no object. */
const INSTRUCTIONS = ['confirm', 'expand', 'payment_intent_data'];

/** The fields that every object has: those that the program has `sent` for it, and a few of the payment. */
function commonFields(resource: Resource, sent: unknown): StripeObject {
  const entries = Object.entries(isObject(sent) ? sent : {});
  const fields = Object.fromEntries(entries.filter(([name]) => !INSTRUCTIONS.includes(name)));
  const { customer = null } = resource.fields;
  const currency = resource.money.currency?.toLowerCase();
  return { metadata: {}, ...(typed(fields) as object), customer, currency, created: resource.created, livemode: false };
}

/** What the program has sent for the intent and its charge. The request for a session has that under `payment_intent_data`. */
const sentForPayment = (resource: Resource): unknown =>
  wasCreatedAt(resource, SESSIONS) ? resource.fields.payment_intent_data : resource.fields;

/** An intent that was refunded has still succeeded. */
function statusOf({ state, wasApplied, substate }: Resource): string {
  if (wasApplied) return 'succeeded';
  if (state === 'reverted') return 'canceled';
  if (substate === 'pending') return 'processing';
  if (state === 'held') return 'requires_capture';
  if (substate === 'action') return 'requires_action';
  return substate === undefined ? 'requires_confirmation' : 'requires_payment_method';
}

export function intent(resource: Resource): StripeObject {
  const [status, id] = [statusOf(resource), relatedObjectIdOf(resource, 'pi')];
  return {
    capture_method: 'automatic',
    ...commonFields(resource, sentForPayment(resource)),
    id,
    object: 'payment_intent',
    status,
    amount: resource.money.amount ?? 0,
    amount_capturable: resource.state === 'held' ? (remainingAmountOf(resource) ?? 0) : 0,
    amount_received: resource.wasApplied ? (resource.taken ?? 0) : 0,
    cancellation_reason: resource.substate === 'expired' ? 'expired' : null,
    client_secret: `${id}_secret`,
    last_payment_error: resource.substate === 'failed' ? DECLINE : null,
    latest_charge: hasCharge(resource) ? relatedObjectIdOf(resource, 'ch') : null,
    next_action: status === 'requires_action' ? { type: 'use_stripe_sdk', use_stripe_sdk: {} } : null,
    ...extraFieldsOf(resource.call, resource, status),
  };
}

/**
 * A hold that is canceled or has expired does not show as refunded. The exception is one made at /v1/charges, which the program releases
 * by a refund.
 */
export function charge(resource: Resource): StripeObject {
  const isRefundable = resource.wasApplied || (wasCreatedAt(resource, CHARGES) && resource.substate !== 'expired');
  const status = resource.state !== 'created' ? 'succeeded' : resource.substate === 'failed' ? 'failed' : 'pending';
  return {
    ...commonFields(resource, sentForPayment(resource)),
    id: relatedObjectIdOf(resource, 'ch'),
    object: 'charge',
    status,
    amount: resource.money.amount ?? 0,
    amount_captured: resource.wasApplied ? (resource.taken ?? 0) : 0,
    amount_refunded: isRefundable ? refundedAmountOf(resource) : 0,
    captured: resource.wasApplied,
    failure_code: status === 'failed' ? DECLINE.code : null,
    paid: status === 'succeeded',
    payment_intent: hasIntent(resource) ? relatedObjectIdOf(resource, 'pi') : null,
    refunded: isRefundable && resource.state === 'reverted',
  };
}

export function refund(resource: Resource, { id, amount = 0, state, call: { fields } }: Refund): StripeObject {
  return {
    id,
    object: 'refund',
    status: state,
    amount,
    charge: relatedObjectIdOf(resource, 'ch'),
    created: resource.created,
    currency: resource.money.currency?.toLowerCase(),
    metadata: typed(fields.metadata, 'metadata'),
    payment_intent: hasIntent(resource) ? relatedObjectIdOf(resource, 'pi') : null,
    reason: fields.reason ?? null,
  };
}

/** The release of a hold is no refund that a list shows. */
export const refundsOf = (resource: Resource): readonly StripeObject[] =>
  resource.wasApplied ? resource.refunds.map((each) => refund(resource, each)) : [];

/** Stripe has these once the customer has filled in its page. */
function customerDetails({ fields }: Resource): StripeObject {
  const address = { city: null, country: 'US', line1: null, line2: null, postal_code: '12345', state: null };
  const email = fields.customer_email ?? 'customer@example.test';
  return { address, email, name: 'A Customer', phone: null, tax_exempt: 'none', tax_ids: [] };
}

export function session(resource: Resource): StripeObject {
  const id = relatedObjectIdOf(resource, 'cs');
  const status = hasTried(resource) ? 'complete' : resource.state === 'reverted' ? 'expired' : 'open';
  return {
    mode: 'payment',
    client_reference_id: null,
    expires_at: resource.pageExpiresAt,
    ...commonFields(resource, resource.fields),
    id,
    object: 'checkout.session',
    status,
    amount_subtotal: resource.money.amount ?? null,
    amount_total: resource.money.amount ?? null,
    customer_details: status === 'complete' ? customerDetails(resource) : null,
    payment_intent: hasIntent(resource) ? relatedObjectIdOf(resource, 'pi') : null,
    payment_status: resource.wasApplied ? 'paid' : 'unpaid',
    url: status === 'open' ? `https://checkout.stripe.test/c/pay/${id}` : null,
  };
}

/** Renders an object that is no payment, such as a refund or a transfer that the effects file counts as an effect of its own. */
export function otherObject({ effect }: MockCall, resource: Resource): StripeObject {
  const { state, substate, fields } = resource;
  const open = substate === 'action' ? 'requires_action' : substate;
  const status = state === 'reverted' ? 'canceled' : (open ?? 'succeeded');
  return {
    ...(typed(fields) as object),
    id: resource.id,
    ...(effect.routes.some(({ path }) => path === REFUNDS) ? { object: 'refund' } : {}),
    status,
    ...extraFieldsOf(resource.call, resource, status),
  };
}

const listOf = (data: readonly StripeObject[]): StripeObject => ({ object: 'list', has_more: false, data });

/** The mock has no catalog, so an item that names only a price id costs nothing. */
export function lineItems(resource: Resource): StripeObject {
  const currency = resource.money.currency?.toLowerCase() ?? 'usd';
  const items = itemsOf(resource.fields.line_items).map((item, index) => {
    const idOf = (prefix: string) => `${relatedObjectIdOf(resource, prefix)}_${index + 1}`;
    const unit_amount = Number(valueAtDottedName(item, 'price_data.unit_amount') ?? 0);
    const quantity = Number(valueAtDottedName(item, 'quantity') ?? 1);
    const [id, product] = [
      valueAtDottedName(item, 'price') ?? idOf('price'),
      valueAtDottedName(item, 'price_data.product') ?? idOf('prod'),
    ];
    const total = unit_amount * quantity;
    return {
      id: idOf('li'),
      object: 'item',
      amount_discount: 0,
      amount_subtotal: total,
      amount_tax: 0,
      amount_total: total,
      currency,
      description: valueAtDottedName(item, 'price_data.product_data.name') ?? product,
      price: { id, object: 'price', currency, metadata: {}, product, unit_amount },
      quantity,
    };
  });
  return listOf(items);
}

/** For each field that an object has only when it is expanded, the kind of that object. */
const INCLUDED_IN: Readonly<Record<string, string>> = { refunds: 'charge', line_items: 'checkout.session' };

const EXPANDABLE = new Map<string, (resource: Resource) => StripeObject>([
  ['latest_charge', charge],
  ['charge', charge],
  ['payment_intent', intent],
  ['refunds', (resource) => listOf(refundsOf(resource))],
  ['line_items', lineItems],
]);

/**
 * Applies Stripe's `expand`: it replaces ids by whole objects along `paths` such as `latest_charge.refunds`. A field that the mock does not model stays an id.
 */
export function expanded(object: StripeObject, resource: Resource, paths: readonly string[]): StripeObject {
  const members = [...EXPANDABLE].flatMap(([name, render]) => {
    const own = paths.filter((path) => path === name || path.startsWith(`${name}.`));
    const isThere = object.object === INCLUDED_IN[name] || typeof valueAtDottedName(object, name) === 'string';
    const inner = own.map((path) => path.slice(name.length + 1));
    return own.length > 0 && isThere ? [[name, expanded(render(resource), resource, inner)]] : [];
  });
  return { ...object, ...Object.fromEntries(members) };
}
