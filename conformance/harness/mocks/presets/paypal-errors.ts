/**
 * Builds the error responses of the PayPal mock, for `paypal.ts`. `failure` renders a failure that the shared model has decided, and `invalid` checks PayPal's
 * documented limits first. Each error has an `issue`, which is PayPal's name for what is wrong.
 */
import { asText, valueAtDottedName } from '../../../io/values.ts';
import type { ProviderFailure } from '../../events/events.ts';
import { isOtherCurrency } from '../../events/money.ts';
import type { MockCall, MockReply } from '../request.ts';
import type { Resource } from '../resource.ts';
import { lengthViolation } from './limits.ts';
import { hasAuthorizeIntent, isRouteBelow, MONEY, moneyOf, ORDERS, purchaseUnitOf } from './paypal-objects.ts';

/** Whether the request captures an order whose intent is AUTHORIZE, or authorizes one whose intent is CAPTURE. */
export const isAgainstIntent = ({ route }: MockCall, resource: Resource): boolean =>
  route.path === `${ORDERS}/:id/${hasAuthorizeIntent(resource) ? 'capture' : 'authorize'}`;

/** Returns PayPal's name (`issue`) for a request that the payment's state does not allow. */
function stateIssue(call: MockCall, resource: Resource | undefined): string {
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

function issueOf(kind: ProviderFailure, call: MockCall, resource: Resource | undefined): string {
  const { verb, path } = call.route;
  if (kind === 'wrong_state') return stateIssue(call, resource);
  if (kind === 'declined')
    return verb === 'commit' || path.endsWith('/authorize') ? 'TRANSACTION_REFUSED' : 'INSTRUMENT_DECLINED';
  if (isOtherCurrency(moneyOf(call.fields), resource?.money ?? {}))
    return verb === 'undo' ? 'REFUND_CAPTURE_CURRENCY_MISMATCH' : 'AUTH_CAPTURE_CURRENCY_MISMATCH';
  return verb === 'undo' ? 'REFUND_AMOUNT_EXCEEDED' : 'MAX_CAPTURE_AMOUNT_EXCEEDED';
}

const ERRORS: Readonly<Partial<Record<ProviderFailure, readonly [issue: string, status?: number, name?: string]>>> = {
  not_found: ['INVALID_RESOURCE_ID', 404, 'RESOURCE_NOT_FOUND'],
  already_exists: ['DUPLICATE_INVOICE_ID'],
  key_reused: ['DUPLICATE_REQUEST_ID'],
  key_in_use: ['PREVIOUS_REQUEST_IN_PROGRESS', 409, 'RESOURCE_CONFLICT'],
  internal: ['INTERNAL_SERVICE_ERROR', 500, 'INTERNAL_SERVER_ERROR'],
};

export function failure(kind: ProviderFailure, call: MockCall, resource?: Resource): MockReply {
  const [issue, status = 422, name = 'UNPROCESSABLE_ENTITY'] = ERRORS[kind] ?? [issueOf(kind, call, resource)];
  return errorOf(status, name, issue);
}

function errorOf(
  status: number,
  name: string,
  issue: string,
  message = issue.toLowerCase().replaceAll('_', ' '),
): MockReply {
  return { status, json: { name, message, debug_id: '0', details: [{ issue, description: message }] } };
}

/** Only the API for orders documents a longest key. */
const MAX_KEY_LENGTH = 108;
const MAX_LENGTHS = { invoice_id: 127, reference_id: 256, note_to_payer: 255 };
const WITHOUT_DECIMALS = /^(HUF|JPY|TWD)$/;

/** Returns PayPal's `issue` for a decimal amount that is not positive or has too many decimals, or else undefined. */
function amountIssue(value: string, currency: string): string | undefined {
  const [, decimals = ''] = value.split('.');
  if (Number(value) <= 0) return 'CANNOT_BE_ZERO_OR_NEGATIVE';
  if (WITHOUT_DECIMALS.test(currency) && /[1-9]/.test(decimals)) return 'DECIMALS_NOT_SUPPORTED';
  return decimals.length > 2 ? 'DECIMAL_PRECISION' : undefined;
}

export function invalid(call: MockCall, key: string | null): MockReply | undefined {
  const unit = purchaseUnitOf(call.fields) ?? call.fields;
  const refusal = (status: 400 | 422, issue: string, message: string): MockReply => ({
    ...errorOf(status, status === 400 ? 'INVALID_REQUEST' : 'UNPROCESSABLE_ENTITY', issue, message),
    summaryForReport: message,
  });
  const long = [
    isRouteBelow(call, ORDERS) ? lengthViolation('PayPal-Request-Id', key, MAX_KEY_LENGTH) : undefined,
    ...Object.entries(MAX_LENGTHS).map(([name, maxLength]) =>
      lengthViolation(name, valueAtDottedName(unit, name), maxLength),
    ),
  ].find(Boolean);
  if (long !== undefined) return refusal(400, 'INVALID_STRING_LENGTH', long.message);
  const [value, currency = ''] = [MONEY.amount, MONEY.currency].map((name) => asText(valueAtDottedName(unit, name)));
  if (value === undefined) return undefined;
  if (!/^-?(\d+|\d*\.\d+)$/.test(value))
    return refusal(400, 'INVALID_PARAMETER_SYNTAX', `the amount "${value}" is no decimal number`);
  const issue = amountIssue(value, currency);
  return issue === undefined ? undefined : refusal(422, issue, `${value} is no valid amount of ${currency}`);
}
