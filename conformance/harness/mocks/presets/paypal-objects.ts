/**
 * PayPal's objects and their ids. One payment of the ledger is an order, with its authorization, captures and refunds. The order's `intent`
 * is CAPTURE (pay at once) or AUTHORIZE (hold first). It has a *wallet* if the buyer pays from a PayPal account. The usual statuses are:
 *
 * | The payment is | Order | Authorization | Capture |
 * | --- | --- | --- | --- |
 * | `created` | CREATED, then APPROVED | | |
 * | `pending` | COMPLETED | PENDING | PENDING |
 * | `failed` | COMPLETED | DENIED | DECLINED |
 * | `held` | COMPLETED | CREATED | |
 * | `applied` | COMPLETED | CAPTURED | COMPLETED |
 * | `reverted` after a hold | COMPLETED | VOIDED | |
 * | `reverted` after a capture | COMPLETED | CAPTURED | REFUNDED |
 * | `expired`, with the intent CAPTURE | VOIDED | | |
 */
import { isoTime } from '../../../io/clock.ts';
import { asText, valueAtDottedName } from '../../../io/values.ts';
import { type Money, moneyIn } from '../../events/money.ts';
import { extraFieldsOf } from '../dialect.ts';
import type { MockCall } from '../request.ts';
import { type Refund, type Resource, refundedAmountOf } from '../resource.ts';

export const ORDERS = '/v2/checkout/orders';
export const AUTHORIZATIONS = '/v2/payments/authorizations';
export const CAPTURES = '/v2/payments/captures';
export const REFUNDS = '/v2/payments/refunds';

export const MONEY = { amount: 'amount.value', currency: 'amount.currency_code' };
export const isRouteBelow = ({ route }: MockCall, path: string): boolean => route.path.startsWith(path);
export const purchaseUnitOf = (value: unknown): unknown => valueAtDottedName(value, 'purchase_units.0');
export const moneyOf = (value: unknown): Money => moneyIn(purchaseUnitOf(value) ?? value, MONEY);

/**
 * Turns an id of the ledger into one like PayPal's, which has only capitals and digits. With `n` for the run's nonce:
 * - the order `order_n_1` becomes `NORDER1`;
 * - its refund `re_NORDER1_2` becomes `NBACK1N2`.
 */
export const formatId = (id: string): string =>
  id
    .replace(/^order_(.*)_/, '$1order')
    .replace(/^re_(.*)ORDER(\d+)_/, '$1back$2n')
    .toUpperCase();

/** The order `NORDER1` has the authorization `NAUTH1` and the capture `NCAPT1`. */
export const aliasOf = ({ id }: Resource, kind: 'auth' | 'capture'): string =>
  id.replace('ORDER', kind === 'auth' ? 'AUTH' : 'CAPT');

/** For the rest that a partial capture has left on hold, returns the original payment. */
const wholeOf = (resource: Resource): Resource => resource.restOf?.whole ?? resource;
/** A payment, and what each of its partial captures has left. */
export const withUncapturedRests = (resource: Resource): readonly Resource[] =>
  resource.rest === undefined ? [resource] : [resource, ...withUncapturedRests(resource.rest)];

const MAX_DECIMALS = 8;

/** Returns the fields that an authorization, a capture and a refund have in common. An amount has as many decimals as the order's. */
function commonFields(resource: Resource, id: string, status: string, amount = resource.money.amount ?? 0): object {
  const field = (name: string) => asText(valueAtDottedName(purchaseUnitOf(resource.fields), name));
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

export const hasAuthorizeIntent = ({ fields }: Resource): boolean => fields.intent === 'AUTHORIZE';
/**
 * Whether the order itself has expired, unpaid. Only an order with the intent AUTHORIZE makes a hold, so there an expiry is taken to be
 * that of its authorization.
 */
const hasLapsed = (resource: Resource): boolean => resource.substate === 'expired' && !hasAuthorizeIntent(resource);
/** Whether the program has tried to authorize or capture the order. Only then does the order list any `payments`. */
export const hasPaymentAttempt = (resource: Resource): boolean =>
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
export function authorization(resource: Resource): object {
  const whole = wholeOf(resource);
  return commonFields(whole, aliasOf(whole, 'auth'), authorizationStatusOf(withUncapturedRests(whole).at(-1) ?? whole));
}

function captureStatusOf(resource: Resource): string {
  if (!resource.wasApplied) return resource.substate === 'failed' ? 'DECLINED' : 'PENDING';
  if (resource.state === 'reverted') return 'REFUNDED';
  return refundedAmountOf(resource) > 0 ? 'PARTIALLY_REFUNDED' : 'COMPLETED';
}

export const capture = (resource: Resource): object =>
  commonFields(resource, aliasOf(resource, 'capture'), captureStatusOf(resource), resource.taken);

const REFUND_STATES = { pending: 'PENDING', succeeded: 'COMPLETED', failed: 'FAILED' } as const;

/** A refund does not name its order. Only a link leads to its capture. */
export function refund(resource: Resource, accepted = resource.refunds.at(-1) as Refund): object {
  const own = Object.entries(accepted.call.fields).filter(([name]) => name === 'custom_id' || name === 'invoice_id');
  return {
    ...commonFields(resource, accepted.id, REFUND_STATES[accepted.state], accepted.amount),
    ...Object.fromEntries(own),
    supplementary_data: undefined,
    links: [{ rel: 'up', method: 'GET', href: `https://api.paypal.test${CAPTURES}/${aliasOf(resource, 'capture')}` }],
  };
}

/** With `fenced` in the effects file, the mock accepts the refund of a payment that it has never seen. Such a payment has no refund, so the response shows one of 0. */
function refundMeantBy(call: MockCall, { id, refunds }: Resource): Refund {
  const named = refunds.find((accepted) => accepted.id === call.id || accepted.call === call);
  return named ?? refunds.at(-1) ?? { id, call, state: 'succeeded', amount: 0, currency: undefined };
}

const BUYER = {
  name: { given_name: 'A', surname: 'Customer' },
  email_address: 'customer@example.test',
  address: { country_code: 'US' },
};
const BUYER_ID = 'MADEUPBUYER23';

const hasWallet = ({ fields }: Resource): boolean => valueAtDottedName(fields, 'payment_source.paypal') !== undefined;

function orderStatusOf(resource: Resource, isApproved: boolean): string {
  if (hasPaymentAttempt(resource)) return 'COMPLETED';
  if (hasLapsed(resource)) return 'VOIDED';
  if (resource.substate === 'action') return 'PAYER_ACTION_REQUIRED';
  if (isApproved) return 'APPROVED';
  return hasWallet(resource) ? 'PAYER_ACTION_REQUIRED' : 'CREATED';
}

/** The simulated buyer approves at once. So only the response that creates an order shows it unapproved, and any request by its id does not. */
export function order(call: MockCall, resource: Resource, isApproved = call.id !== undefined): object {
  const buyer = {
    payer: { ...BUYER, payer_id: BUYER_ID },
    ...((hasWallet(resource) || resource.fields.payment_source === undefined) && {
      payment_source: { paypal: { ...BUYER, account_id: BUYER_ID } },
    }),
  };
  const status = orderStatusOf(resource, isApproved);
  const hasCaptures = resource.wasApplied || !hasAuthorizeIntent(resource);
  const captured = withUncapturedRests(resource).filter((each) => each === resource || each.wasApplied);
  const payments = {
    ...(hasAuthorizeIntent(resource) && { authorizations: [authorization(resource)] }),
    ...(hasCaptures && { captures: captured.map(capture) }),
  };
  const unit = {
    reference_id: 'default',
    ...(purchaseUnitOf(resource.fields) as object),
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

export function object(call: MockCall, resource: Resource): object {
  const { verb } = call.route;
  if (isRouteBelow(call, ORDERS)) return order(call, resource);
  if (verb === 'undo' || isRouteBelow(call, REFUNDS)) return refund(resource, refundMeantBy(call, resource));
  return verb === 'commit' || isRouteBelow(call, CAPTURES) ? capture(resource) : authorization(resource);
}
