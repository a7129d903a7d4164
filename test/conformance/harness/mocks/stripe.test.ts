/** The Stripe preset answers as docs/extras/effects/providers.md says. */
import { describe, expect, it } from 'vitest';
import { STRIPE } from '../../../../conformance/harness/mocks/presets/stripe.ts';
import { mock } from './mock.ts';

const stripe = () => mock({ same: 'metadata.order' }, { preset: 'stripe' });
const PAY = 'amount=900&currency=eur&confirm=true';
const code = (status: number, name: string) => [status, '', { error: { code: name } }];

it('an intent is confirmed later, found by a search, and refunded in parts', async () => {
  const ask = stripe();
  const intent = '/v1/payment_intents/pi_n_1';
  expect(await ask('POST /v1/payment_intents', 'amount=900&metadata[order]=7')).toMatchObject([
    200,
    '',
    { status: 'requires_confirmation' },
  ]);
  expect(await ask(`POST ${intent}/confirm`)).toMatchObject([
    200,
    'stands',
    { status: 'succeeded', amount_received: 900 },
  ]);
  expect(await ask(`POST ${intent}/cancel`)).toMatchObject([
    400,
    '',
    { error: { code: 'payment_intent_unexpected_state' } },
  ]);
  const found = async (order: number) =>
    (await ask(`GET /v1/payment_intents/search?query=metadata['order']:'${order}'`))[2];
  expect([await found(7), await found(8)]).toMatchObject([{ data: [{ id: 'pi_n_1' }] }, { data: [] }]);
  expect(await ask('POST /v1/refunds', 'payment_intent=pi_n_1&amount=400')).toMatchObject([
    200,
    'part',
    { amount: 400 },
  ]);
  expect(await ask('POST /v1/refunds', 'payment_intent=pi_n_1')).toMatchObject([200, 'gone', { amount: 500 }]);
  expect(await ask('POST /v1/refunds', 'payment_intent=pi_n_1')).toMatchObject([
    400,
    '',
    { error: { code: 'charge_already_refunded' } },
  ]);
});

it('a refund names an intent or its charge, and at most what was captured', async () => {
  const ask = stripe();
  await ask('POST /v1/payment_intents', `${PAY}&capture_method=manual&metadata[order]=7`);
  const capture = 'POST /v1/payment_intents/pi_n_1/capture';
  expect(await ask(capture, 'amount_to_capture=901')).toMatchObject(code(400, 'amount_too_large'));
  expect(await ask(capture, 'amount_to_capture=700')).toMatchObject([
    200,
    'stands',
    { amount: 900, amount_received: 700, latest_charge: 'ch_n_1' },
  ]);
  for (const wrong of ['payment_intent=7', 'payment_intent=ch_n_1', 'charge=pi_n_1', 'metadata[order]=7'])
    expect(await ask('POST /v1/refunds', wrong)).toMatchObject(code(404, 'resource_missing'));
  expect(await ask('POST /v1/refunds', 'charge=ch_n_1&amount=900')).toMatchObject(code(400, 'amount_too_large'));
  expect(await ask('POST /v1/refunds', 'charge=ch_n_1&amount=700')).toMatchObject([200, 'gone', { id: 're_n_1_1' }]);
  expect(await ask('GET /v1/refunds/re_n_1_1')).toMatchObject([
    200,
    '',
    { status: 'succeeded', payment_intent: 'pi_n_1' },
  ]);
  expect(await ask('GET /v1/payment_intents/pi_n_1?expand[]=customer&expand[]=latest_charge.refunds')).toMatchObject([
    200,
    '',
    { latest_charge: { refunded: true, amount_refunded: 700, refunds: { data: [{ amount: 700 }] } } },
  ]);
});

it('a declined intent is in the error, and can be confirmed again', async () => {
  const ask = stripe();
  const declined = { id: 'pi_n_1', status: 'requires_payment_method', last_payment_error: { code: 'card_declined' } };
  expect(await ask('POST /v1/payment_intents', PAY, 'k', 'refused')).toMatchObject([
    402,
    '',
    { error: { payment_intent: declined } },
  ]);
  expect(await ask('POST /v1/payment_intents/pi_n_1', 'amount=500&metadata[a]=b')).toMatchObject([
    200,
    '',
    { amount: 500 },
  ]);
  expect(await ask('POST /v1/payment_intents/pi_n_1/confirm')).toMatchObject([
    200,
    'stands',
    { amount_received: 500, last_payment_error: null },
  ]);
});

it('an error that is stored comes with every repeat, although the payment stands', async () => {
  const ask = stripe();
  expect(await ask('POST /v1/payment_intents', PAY, 'k', 'error-stored')).toMatchObject([500, 'stands', {}]);
  expect(await ask('POST /v1/payment_intents', PAY, 'k')).toMatchObject([500, '', { error: { type: 'api_error' } }]);
});

it('a refund that came too early keeps its error under its key', async () => {
  const ask = stripe();
  const refund = (key: string) => ask('POST /v1/refunds', 'payment_intent=pi_n_1', key);
  await ask('POST /v1/payment_intents', `${PAY}&capture_method=manual`);
  const early = await refund('k');
  await ask('POST /v1/payment_intents/pi_n_1/capture');
  expect([early[0], await refund('k')]).toEqual([400, early]);
  expect(await refund('new')).toMatchObject([200, 'gone', {}]);
});

it.each([
  ['cancel', undefined, null],
  ['capture', 'hold-expired', 'expired'],
] as const)('a hold that ends at its %s is not refunded', async (end, twist, cancellation_reason) => {
  const ask = stripe();
  await ask('POST /v1/payment_intents', `${PAY}&capture_method=manual`);
  await ask(`POST /v1/payment_intents/pi_n_1/${end}`, '', 'k', twist);
  expect((await ask('GET /v1/payment_intents/pi_n_1?expand[]=latest_charge'))[2]).toMatchObject({
    status: 'canceled',
    cancellation_reason,
    latest_charge: { refunded: false, amount_refunded: 0 },
  });
});

it('a Checkout session that is complete cannot be expired, so its hold stays', async () => {
  const ask = mock({}, { preset: 'stripe' }, undefined, true);
  await ask('POST /v1/checkout/sessions', 'payment_intent_data[capture_method]=manual');
  expect(await ask('POST /v1/checkout/sessions/cs_n_1/expire')).toMatchObject([400, '', {}]);
  expect(await ask('POST /v1/payment_intents/pi_n_1/cancel')).toMatchObject([200, 'gone', {}]);
});

it('the live keys of an account and of an organization are told from test keys', () => {
  const live = ['sk_live_madeup', 'rk_live_madeup', 'sk_org_live_madeup'];
  expect([...live, 'sk_test_madeup', 'sk_org_test_madeup'].filter((key) => STRIPE.liveKey?.test(key))).toEqual(live);
});

it('a charge has no intent, and a refund releases one that was not captured', async () => {
  const ask = stripe();
  expect(await ask('POST /v1/charges', 'amount=9&capture=false')).toMatchObject([
    200,
    'held',
    { id: 'ch_n_1', captured: false, payment_intent: null },
  ]);
  expect(await ask('GET /v1/payment_intents')).toMatchObject([200, '', { data: [] }]);
  expect(await ask('POST /v1/refunds', 'charge=ch_n_1')).toMatchObject([200, 'gone', { object: 'refund', amount: 9 }]);
  expect(await ask('POST /v1/charges/ch_n_1/capture')).toMatchObject(code(400, 'charge_already_refunded'));
});

it('a Checkout session is no payment while it is open', async () => {
  const ask = stripe();
  const item = 'line_items[0][price_data][unit_amount]=450&line_items[0][quantity]=2';
  expect(await ask('POST /v1/checkout/sessions', item)).toMatchObject([
    200,
    '',
    { status: 'open', payment_status: 'unpaid', amount_total: 900, payment_intent: null },
  ]);
  expect(await ask('POST /v1/checkout/sessions/cs_n_1/expire')).toMatchObject([200, '', { status: 'expired' }]);
});

it('a Checkout session has its customer once it is paid, and its items if they are asked for', async () => {
  const ask = mock({}, { preset: 'stripe' }, undefined, true);
  const price_data = { unit_amount: 450, currency: 'eur', product_data: { name: 'Mug' } };
  const sent = { customer_email: 'ann@example.test', line_items: [{ price_data, quantity: 2 }, { price: 'price_7' }] };
  const session = 'GET /v1/checkout/sessions/cs_n_1';
  const data = [{ description: 'Mug', quantity: 2, amount_total: 900, currency: 'eur' }, { price: { id: 'price_7' } }];
  expect((await ask('POST /v1/checkout/sessions', sent))[2]).toMatchObject({ customer_details: null });
  expect((await ask(session))[2]).not.toHaveProperty('line_items');
  expect((await ask(`${session}?expand[0]=line_items`))[2]).toMatchObject({
    customer_details: { email: 'ann@example.test' },
    line_items: { data },
  });
  expect((await ask(`${session}/line_items`))[2]).toMatchObject({ object: 'list', data });
});

it('a route that the file gives another meaning keeps it', async () => {
  const ask = mock({}, { preset: 'stripe', routes: { 'GET /v1/charges/:charge': { own: true } } });
  expect(await ask('GET /v1/charges/7')).toEqual([200, '', { own: true }]);
});

describe('of three payments', async () => {
  const ask = stripe();
  for (const order of [1, 2, 3])
    await ask(
      'POST /v1/payment_intents',
      `amount=${order}00&confirm=true&customer=c${order % 2}&metadata[order]=Order ${order}`,
    );
  const found = async (route: string) => {
    const [status, , json] = await ask(route);
    const { data = [], has_more } = json as { data?: { id: string }[]; has_more?: boolean };
    return status === 200 ? `${data.map(({ id }) => id.at(-1)).join('')}${has_more ? '+' : ''}` : status;
  };

  it.each([
    ['', '321'],
    ['customer=c1&expand[0]=data.latest_charge', '31'],
    ['limit=2', '32+'],
    ['limit=2&starting_after=pi_n_2', '1'],
    ['limit=1&ending_before=pi_n_1', '2+'],
    ['created[lt]=5', ''],
    ['metadata[order]=Order 1', 400],
    ['status=succeeded', 400],
  ])('the list "%s" has %s', async (query, ids) => {
    expect(await found(`GET /v1/payment_intents?${query}`)).toBe(ids);
  });

  it.each([
    [`metadata['order']:'order 2' AND -status:"canceled"`, '2'],
    ['amount>100 amount<=200', '2'],
    [`customer:'c0' OR amount=300`, '32'],
    [`metadata["order"]~"der" AND metadata['none']:null`, '321'],
    ['amount>1 AND amount>2 OR amount>3', 400],
    ['order 2', 400],
  ])('the search %s finds %s', async (query, ids) => {
    expect(await found(`GET /v1/payment_intents/search?query=${encodeURIComponent(query)}`)).toBe(ids);
  });
});
