/**
 * Checks a request against Stripe's documented limits: the length of the idempotency key, integer amounts, and the size of metadata. `invalid` returns Stripe's
 * 400 response for the first broken limit, or undefined. The mock calls it before it carries the request out.
 */
import type { MockCall, MockReply } from '../request.ts';
import { integerViolation, lengthViolation, metadataViolation } from './limits.ts';
import { CHARGES, INTENTS, itemsOf, REFUNDS } from './stripe-objects.ts';

const MAX_KEY_LENGTH = 255;
const METADATA = { entries: 50, name: 40, value: 500 };

export function invalid({ fields, route }: MockCall, key: string | null): MockReply | undefined {
  /** Elsewhere an amount may be zero or negative, as that of an invoice item or of a customer's credit. */
  const isOfPayment = [INTENTS, CHARGES, REFUNDS].some((path) => route.path.startsWith(path));
  const violation = [
    lengthViolation('Idempotency-Key', key, MAX_KEY_LENGTH),
    integerViolation(fields, 'amount', isOfPayment ? 1 : undefined),
    integerViolation(fields, 'amount_to_capture', 0),
    ...itemsOf(fields.line_items).flatMap((item) =>
      ['price_data.unit_amount', 'quantity'].map((name) => integerViolation(item, name, 0)),
    ),
    ...['metadata', 'payment_intent_data.metadata'].map((name) => metadataViolation(fields, name, METADATA)),
  ].find(Boolean);
  if (violation === undefined) return undefined;
  const { field, rule, message } = violation;
  const code = rule === 'integer' ? { code: 'parameter_invalid_integer' } : {};
  return {
    status: 400,
    summaryForReport: message,
    json: { error: { type: 'invalid_request_error', ...code, message, param: field } },
  };
}
