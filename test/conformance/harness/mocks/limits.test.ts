/** Each preset takes a request at a documented limit, and refuses one beyond it. */
import { expect, test } from 'vitest';
import { mock } from './mock.ts';

const text = (length: number) => 'x'.repeat(length);
const entries = (count: number) => ({
  metadata: Object.fromEntries(Array.from({ length: count }, (_, at) => [`n${at}`, 'v'])),
});
const euros = (value: unknown, currency_code = 'EUR') => ({ amount: { value, currency_code } });
const REQUESTS: Record<'stripe' | 'adyen' | 'paypal', (more: object) => [route: string, body: object]> = {
  stripe: (more: object) => ['POST /v1/payment_intents', { amount: 900, currency: 'eur', confirm: true, ...more }],
  adyen: (more: object) => ['POST /v72/payments', { amount: { value: 900, currency: 'EUR' }, ...more }],
  paypal: (more: object) => [
    'POST /v2/checkout/orders',
    { intent: 'CAPTURE', purchase_units: [{ ...euros('9.00'), ...more }] },
  ],
};

test.each([
  ['stripe', 255],
  ['adyen', 64],
  ['paypal', 108],
] as const)('%s takes a key of %i characters, and no longer one', async (preset, length) => {
  const ask = mock({}, { preset });
  expect((await ask(...REQUESTS[preset]({}), text(length + 1))).slice(0, 2)).toEqual([400, '']);
  expect(ask.ledger.resources).toEqual([]);
  expect((await ask(...REQUESTS[preset]({}), text(length)))[0]).toBeLessThan(300);
});

test.each([
  ['stripe', { amount: '900' }, { amount: '9.99' }, 400],
  ['stripe', { amount: 1 }, { amount: 0 }, 400],
  ['stripe', {}, { amount: -900 }, 400],
  ['stripe', {}, { amount: 'NaN' }, 400],
  ['stripe', entries(50), entries(51), 400],
  ['stripe', { metadata: { [text(40)]: 'v' } }, { metadata: { [text(41)]: 'v' } }, 400],
  ['stripe', { metadata: { n: text(500) } }, { metadata: { n: text(501) } }, 400],
  ['adyen', { amount: { value: 0, currency: 'EUR' } }, { amount: { value: 9.99, currency: 'EUR' } }, 400],
  ['adyen', { reference: text(80) }, { reference: text(81) }, 400],
  ['adyen', entries(20), entries(21), 422],
  ['paypal', euros('9.99'), euros('9.999'), 422],
  ['paypal', euros('0.01'), euros('0.00'), 422],
  ['paypal', euros('900', 'JPY'), euros('9.5', 'JPY'), 422],
  ['paypal', euros(9), euros('9,99'), 400],
  ['paypal', { invoice_id: text(127) }, { invoice_id: text(128) }, 400],
] as const)(
  'row %#: %s takes the first request, and refuses the second without storing its key',
  async (preset, right, wrong, status) => {
    const ask = mock({}, { preset });
    expect((await ask(...REQUESTS[preset](wrong), 'key')).slice(0, 2)).toEqual([status, '']);
    expect(ask.ledger.resources).toEqual([]);
    expect((await ask(...REQUESTS[preset](right), 'key'))[0]).toBeLessThan(300);
  },
);

test('Stripe refuses a capture, a refund and a price that are no integers', async () => {
  const ask = mock({}, { preset: 'stripe' });
  await ask('POST /v1/payment_intents', 'amount=900&confirm=true&capture_method=manual');
  const refused = [400, '', { error: { code: 'parameter_invalid_integer' } }];
  expect(await ask('POST /v1/payment_intents/pi_n_1/capture', 'amount_to_capture=4.5')).toMatchObject(refused);
  expect((await ask('POST /v1/payment_intents/pi_n_1/capture', 'amount_to_capture=450'))[0]).toBe(200);
  expect(await ask('POST /v1/refunds', 'payment_intent=pi_n_1&amount=4.5')).toMatchObject(refused);
  expect(await ask('POST /v1/checkout/sessions', 'line_items[0][price_data][unit_amount]=9.99')).toMatchObject(refused);
});

test('Stripe takes a negative amount for an invoice item, and no fraction', async () => {
  const ask = mock({ do: 'POST /v1/invoiceitems' }, { preset: 'stripe' });
  expect((await ask('POST /v1/invoiceitems', 'amount=-4.5'))[0]).toBe(400);
  expect((await ask('POST /v1/invoiceitems', 'amount=-450'))[0]).toBe(200);
});
