/**
 * Stripe's objects, as much of them as clients act on. One payment of the ledger is a payment intent, its charge, its
 * refunds and perhaps a Checkout session, whose ids differ in their prefix.
 */
import { asText, fieldOf, isObject } from '../../../io/values.ts';
import { answerOf } from '../dialect.ts';
import { aliasOf, isLive, leftOf, type Refund, refundedOf, type Thing } from '../ledger.ts';
import type { Call } from '../request.ts';

export const INTENTS = '/v1/payment_intents';
export const CHARGES = '/v1/charges';
export const REFUNDS = '/v1/refunds';
export const SESSIONS = '/v1/checkout/sessions';

export type StripeObject = Readonly<Record<string, unknown>>;

export const isTrue = (value: unknown): boolean => asText(value)?.toLowerCase() === 'true';
export const itemsOf = (value: unknown): readonly unknown[] => (isObject(value) ? Object.values(value) : []);
export const isMadeAt = ({ call }: Thing, path: string): boolean => call.route.path === path;

const hasTried = (thing: Thing): boolean =>
  thing.hasStood ||
  thing.taken !== undefined ||
  isLive(thing) ||
  thing.detail === 'failed' ||
  thing.detail === 'pending';

/** A session has an intent only once the customer has tried to pay, and a bare charge has none. */
export const hasIntent = (thing: Thing): boolean =>
  isMadeAt(thing, SESSIONS) ? hasTried(thing) : !isMadeAt(thing, CHARGES);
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

/** A form has only texts, and an object the types of the specification. An empty text unsets a member. */
function typed(value: unknown, name = ''): unknown {
  if (name === 'metadata') return isObject(value) ? value : {};
  if (isObject(value)) {
    if (name !== '' && Object.hasOwn(value, '0')) return itemsOf(value).map((each) => typed(each));
    const members = Object.entries(value).filter(([member]) => member !== 'line_items');
    return Object.fromEntries(members.map(([member, each]) => [member, typed(each, member)]));
  }
  if (INTEGERS.test(name) && /^-?\d+$/.test(String(value))) return Number(value);
  if (BOOLEANS.test(name) && /^(true|false)$/i.test(String(value))) return isTrue(value);
  return value === '' ? null : value;
}

/** What every object repeats of the requests. A session passes on only its `payment_intent_data`. */
function common(thing: Thing, isSession = false): StripeObject {
  const own = isMadeAt(thing, SESSIONS) && !isSession ? thing.fields.payment_intent_data : thing.fields;
  const { confirm: _, expand: __, payment_intent_data: ___, ...fields } = isObject(own) ? own : {};
  const { customer = null } = thing.fields;
  const currency = thing.money.currency?.toLowerCase();
  return { metadata: {}, ...(typed(fields) as object), customer, currency, created: thing.created, livemode: false };
}

/** An intent that was refunded has still succeeded. */
function statusOf({ state, hasStood, detail }: Thing): string {
  if (hasStood) return 'succeeded';
  if (state === 'gone') return 'canceled';
  if (detail === 'pending') return 'processing';
  if (state === 'held') return 'requires_capture';
  if (detail === 'action') return 'requires_action';
  return detail === undefined ? 'requires_confirmation' : 'requires_payment_method';
}

export function intent(thing: Thing): StripeObject {
  const [status, id] = [statusOf(thing), aliasOf(thing, 'pi')];
  return {
    capture_method: 'automatic',
    ...common(thing),
    id,
    object: 'payment_intent',
    status,
    amount: thing.money.amount ?? 0,
    amount_capturable: thing.state === 'held' ? (leftOf(thing) ?? 0) : 0,
    amount_received: thing.hasStood ? (thing.taken ?? 0) : 0,
    cancellation_reason: thing.detail === 'expired' ? 'expired' : null,
    client_secret: `${id}_secret`,
    last_payment_error: thing.detail === 'failed' ? DECLINE : null,
    latest_charge: hasCharge(thing) ? aliasOf(thing, 'ch') : null,
    next_action: status === 'requires_action' ? { type: 'use_stripe_sdk', use_stripe_sdk: {} } : null,
    ...answerOf(thing.call, thing, status),
  };
}

/** A hold that is canceled or has expired is not refunded. */
export function charge(thing: Thing): StripeObject {
  const isRefundable = thing.hasStood || (isMadeAt(thing, CHARGES) && thing.detail !== 'expired');
  const status = thing.state !== 'draft' ? 'succeeded' : thing.detail === 'failed' ? 'failed' : 'pending';
  return {
    ...common(thing),
    id: aliasOf(thing, 'ch'),
    object: 'charge',
    status,
    amount: thing.money.amount ?? 0,
    amount_captured: thing.hasStood ? (thing.taken ?? 0) : 0,
    amount_refunded: isRefundable ? refundedOf(thing) : 0,
    captured: thing.hasStood,
    failure_code: status === 'failed' ? DECLINE.code : null,
    paid: status === 'succeeded',
    payment_intent: hasIntent(thing) ? aliasOf(thing, 'pi') : null,
    refunded: isRefundable && thing.state === 'gone',
  };
}

export function refund(thing: Thing, { id, amount = 0, state, call: { fields } }: Refund): StripeObject {
  return {
    id,
    object: 'refund',
    status: state,
    amount,
    charge: aliasOf(thing, 'ch'),
    created: thing.created,
    currency: thing.money.currency?.toLowerCase(),
    metadata: typed(fields.metadata, 'metadata'),
    payment_intent: hasIntent(thing) ? aliasOf(thing, 'pi') : null,
    reason: fields.reason ?? null,
  };
}

/** The release of a hold is no refund that a list shows. */
export const refundsOf = (thing: Thing): readonly StripeObject[] =>
  thing.hasStood ? thing.refunds.map((each) => refund(thing, each)) : [];

/** Stripe has these once the customer has filled in its page. */
function customerDetails({ fields }: Thing): StripeObject {
  const address = { city: null, country: 'US', line1: null, line2: null, postal_code: '12345', state: null };
  const email = fields.customer_email ?? 'customer@example.test';
  return { address, email, name: 'A Customer', phone: null, tax_exempt: 'none', tax_ids: [] };
}

export function session(thing: Thing): StripeObject {
  const id = aliasOf(thing, 'cs');
  const status = hasTried(thing) ? 'complete' : thing.state === 'gone' ? 'expired' : 'open';
  return {
    mode: 'payment',
    client_reference_id: null,
    expires_at: thing.pageEnd,
    ...common(thing, true),
    id,
    object: 'checkout.session',
    status,
    amount_subtotal: thing.money.amount ?? null,
    amount_total: thing.money.amount ?? null,
    customer_details: status === 'complete' ? customerDetails(thing) : null,
    payment_intent: hasIntent(thing) ? aliasOf(thing, 'pi') : null,
    payment_status: thing.hasStood ? 'paid' : 'unpaid',
    url: status === 'open' ? `https://checkout.stripe.test/c/pay/${id}` : null,
  };
}

/** What the file makes an effect of its own, such as a refund or a transfer. */
export function other({ effect }: Call, thing: Thing): StripeObject {
  const { state, detail, fields } = thing;
  const open = detail === 'action' ? 'requires_action' : detail;
  const status = state === 'gone' ? 'canceled' : (open ?? 'succeeded');
  return {
    ...(typed(fields) as object),
    id: thing.id,
    ...(effect.routes.some(({ path }) => path === REFUNDS) ? { object: 'refund' } : {}),
    status,
    ...answerOf(thing.call, thing, status),
  };
}

const listOf = (data: readonly StripeObject[]): StripeObject => ({ object: 'list', has_more: false, data });

/** The mock has no catalog, so an item that names only a price id costs nothing. */
export function lineItems(thing: Thing): StripeObject {
  const currency = thing.money.currency?.toLowerCase() ?? 'usd';
  const items = itemsOf(thing.fields.line_items).map((item, index) => {
    const idOf = (prefix: string) => `${aliasOf(thing, prefix)}_${index + 1}`;
    const unit_amount = Number(fieldOf(item, 'price_data.unit_amount') ?? 0);
    const quantity = Number(fieldOf(item, 'quantity') ?? 1);
    const [id, product] = [
      fieldOf(item, 'price') ?? idOf('price'),
      fieldOf(item, 'price_data.product') ?? idOf('prod'),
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
      description: fieldOf(item, 'price_data.product_data.name') ?? product,
      price: { id, object: 'price', currency, metadata: {}, product, unit_amount },
      quantity,
    };
  });
  return listOf(items);
}

/** The members that an object has only if they are expanded, and the kind of that object. */
const INCLUDED_IN: Readonly<Record<string, string>> = { refunds: 'charge', line_items: 'checkout.session' };

const EXPANDABLE = new Map<string, (thing: Thing) => StripeObject>([
  ['latest_charge', charge],
  ['charge', charge],
  ['payment_intent', intent],
  ['refunds', (thing) => listOf(refundsOf(thing))],
  ['line_items', lineItems],
]);

/** `paths`: such as `latest_charge.refunds`. A member that the mock does not model stays an id. */
export function expanded(object: StripeObject, thing: Thing, paths: readonly string[]): StripeObject {
  const members = [...EXPANDABLE].flatMap(([name, whole]) => {
    const own = paths.filter((path) => path === name || path.startsWith(`${name}.`));
    const isThere = object.object === INCLUDED_IN[name] || typeof fieldOf(object, name) === 'string';
    const inner = own.map((path) => path.slice(name.length + 1));
    return own.length > 0 && isThere ? [[name, expanded(whole(thing), thing, inner)]] : [];
  });
  return { ...object, ...Object.fromEntries(members) };
}
