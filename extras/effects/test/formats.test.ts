/** The readers and writers of formats that are not ours, and the types in the mock's answers. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bodyOf } from '../../../conformance/harness/mocks/body.ts';
import { PRESETS } from '../../../conformance/harness/mocks/presets/index.ts';
import { httpRequest, pathParametersOf } from '../../../conformance/harness/mocks/request.ts';
import { kindOfSqlShape, sqlShapeOf, tablesOf } from '../../../conformance/harness/stores/statements.ts';
import { leavesOf } from '../../../conformance/io/values.ts';
import { NO_RESPONSE, urlEncodedFormOf } from '../../../extras/effects/drivers/client.ts';
import { Customer } from '../../../extras/effects/drivers/customer.ts';
import { mock } from '../../../test/conformance/harness/mocks/mock.ts';

const fieldsIn = (text: string) => bodyOf({}, Buffer.from(text)).fields;

it.each([
  ['<a><n><![CDATA[<7>]]></n></a>', { 'a.n': '<7>' }],
  ['<a><n>01</n><n>2</n></a>', { 'a.n.0': '01', 'a.n.1': '2' }],
  ['<a><n>A&#43;B&#x26;&lt;</n></a>', { 'a.n': 'A+B&<' }],
  ['<?xml version="1.0"?><s:a b=">"><n>1</n><!-- <n>2</n> --></s:a>', { 'a.n': '1' }],
  ['to=1&to=2&a[b]=3&c[]=4', { 'to.0': '1', 'to.1': '2', 'a.b': '3', 'c.0': '4' }],
])('reads the body %s', (text, fields) => {
  expect(Object.fromEntries(leavesOf(fieldsIn(text)))).toEqual(fields);
});

it('reads a form as it was written, with the dots in its names', async () => {
  const some = <Value>(value: fc.Arbitrary<Value>) =>
    fc.dictionary(fc.stringMatching(/^[A-Z][a-z. &]{0,4}$/), value, { minKeys: 1 });
  await fc.assert(
    fc.property(some(fc.oneof(fc.string(), some(fc.string()))), (fields) => {
      expect(fieldsIn(String(urlEncodedFormOf(fields)))).toEqual(fields);
    }),
  );
  expect(String(urlEncodedFormOf({ 'Input.Email': 'a' }))).toBe('Input.Email=a');
});

it.each([
  ['/orders/:id.json', '/orders/7.json', { id: '7' }],
  ['/orders/:id.json', '/orders/7xjson', undefined],
  ['/orders/{id}:refund', '/orders/a%2Fb:refund', { id: 'a/b' }],
  ['/Orders({id})/void', '/Orders(7)/void', { id: '7' }],
  ['/orders:batch', '/orders:other', undefined],
])('the route %s finds in %s: %j', (path, url, parameters) => {
  expect(
    pathParametersOf({ method: 'GET', path }, httpRequest({ method: 'GET', url, headers: {}, body: Buffer.of() })),
  ).toEqual(parameters);
});

it('prefers a route with a verb to one that fits any segment', async () => {
  const ask = mock({ do: 'POST /p/{id}', undo: 'POST /p/{id}:refund' });
  await ask('POST /p/7');
  expect((await ask('POST /p/7:refund'))[1]).toBe('gone');
});

it.each([
  [['s=1', 's=x; Max-Age=0'], undefined],
  [['s=1', 's=x; Expires=Thu, 01 Jan 1970 00:00:00 GMT'], undefined],
  [['s=1; Path=/', 's=; Path=/admin; Max-Age=0'], 's=1'],
  [['s=1; Path=/shop', 's=2; Path=/admin'], 's=1'],
  [['s=1; Domain=shop.test; Secure; HttpOnly; SameSite=Strict', '__Host-t=2; Secure; Path=/'], 's=1; __Host-t=2'],
])('after the cookies %j a customer sends %s', (lines, sent) => {
  const customer = new Customer('one');
  customer.takeCookies('shop', { ...NO_RESPONSE, headers: { 'set-cookie': lines } });
  expect(customer.cookieAt('shop', '/shop/pay?x=1')).toBe(sent);
});

it.each([
  ['with x as (select n from a) select * from x', 'read'],
  ['with x as (select n from a for update) select * from x', 'read'],
  ['with x as (update a set n = 1 returning n) select * from x', 'write'],
  ['with x as (select n from a) insert into b select * from x', 'write'],
  ['with x as (select n from a) select * from pay(1)', 'write'],
])('%s is a %s', (sql, kind) => {
  expect(kindOfSqlShape(sqlShapeOf(sql))).toBe(kind);
});

it.each([
  'update carts c join stock s on s.id = c.item set s.n = s.n - 1',
  'update carts, stock set stock.n = 1',
  'delete s from carts c join stock s on s.id = c.item where c.id = 1',
])('%s may write both tables', (sql) => {
  expect(tablesOf(sqlShapeOf(sql, 'mysql'), 'write').names).toEqual(['carts', 'stock']);
});

describe('{request.FIELD}', () => {
  it('is of the request that is answered, or else of the first', async () => {
    const reply = { json: ['{request.id}', '{request.sku}'] };
    const ask = mock({ do: 'POST /make', read: { call: 'POST /get', by: 'task', reply } });
    await ask('POST /make', { id: 1, sku: 'abc' });
    expect((await ask('POST /get', { id: 2, task: 'pay_n_1' }))[2]).toEqual([2, 'abc']);
  });

  it('is filled in at a route without an effect', async () => {
    const ask = mock(
      { do: 'POST /p' },
      { replies: { 'GET /:shop/price': { json: ['{request.shop}', '{request.sku}'] } } },
    );
    expect((await ask('GET /a/price?sku=abc'))[2]).toEqual(['a', 'abc']);
  });
});

describe('a preset answers as its specification says', () => {
  it('Stripe with booleans, numbers, lists and the version of its events', async () => {
    const told: unknown[] = [];
    const ask = mock({}, { preset: 'stripe' }, (news) => told.push(...PRESETS.stripe.webhooks.events(news, String)));
    const form =
      'amount=900&confirm=true&automatic_payment_methods[enabled]=true&application_fee_amount=9&description=7&metadata[amount]=1&excluded_payment_method_types[0]=eps';
    expect((await ask('POST /v1/payment_intents', form))[2]).toMatchObject({
      automatic_payment_methods: { enabled: true },
      application_fee_amount: 9,
      description: '7',
      metadata: { amount: '1' },
      excluded_payment_method_types: ['eps'],
    });
    expect(told[0]).toMatchObject({ json: { api_version: '2026-12-16.endive' } });
  });

  it('PayPal to an order for a wallet', async () => {
    const [, , order] = await mock({}, { preset: 'paypal' })('POST /v2/checkout/orders', {
      payment_source: { paypal: {} },
    });
    expect(order).toMatchObject({
      id: expect.stringMatching(/^[A-Z0-9]+$/),
      status: 'PAYER_ACTION_REQUIRED',
      links: [{ rel: 'payer-action' }],
    });
  });

  it('Adyen with the address of a hosted session', async () => {
    const ask = mock({}, { preset: 'adyen' });
    expect((await ask('POST /v72/sessions', { mode: 'hosted' }))[2]).toHaveProperty('url');
    expect((await ask('POST /v72/sessions', {}))[2]).not.toHaveProperty('url');
  });
});

describe('a payment page says when it ends', () => {
  it.each([
    [{}, 86_400],
    [{ page: '30m' }, 1_800],
  ])('at Stripe, with %j', async (expires, seconds) => {
    const [, , session] = await mock({}, { preset: 'stripe', expires })('POST /v1/checkout/sessions', 'mode=payment');
    expect(session).toHaveProperty('expires_at', Object(session).created + seconds);
  });

  it('at Adyen, as it was asked', async () => {
    const expiresAt = '2040-01-01T12:00:00+02:00';
    const [, , session] = await mock({}, { preset: 'adyen' })('POST /v72/sessions', { expiresAt });
    expect(Date.parse(Object(session).expiresAt)).toBe(Date.parse(expiresAt));
  });
});

it('a service gets its own cookie of a name, and the other cookies of all services', () => {
  const customer = new Customer('order-1a');
  customer.takeCookies('shop', { ...NO_RESPONSE, headers: { 'set-cookie': ['session=a', 'cart=1'] } });
  customer.takeCookies('wallet', { ...NO_RESPONSE, headers: { 'set-cookie': ['session=b'] } });
  expect([customer.cookieAt('shop', '/'), customer.cookieAt('wallet', '/')]).toEqual([
    'session=a; cart=1',
    'session=b; cart=1',
  ]);
});
