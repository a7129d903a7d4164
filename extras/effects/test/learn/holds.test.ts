/** A hold whose commit and abort name it outside their paths, as `/authorize`, `/capture` and `/void` do. */
import { expect, test } from 'vitest';
import { draftOf } from './drafted.ts';

const json = (example: object) => ({ content: { 'application/json': { example } } });
const post = (body: object, response?: object) => ({
  post: { requestBody: json(body), responses: { 200: response === undefined ? {} : json(response) } },
});
const actionsOf = async (paths: object) => (await draftOf({ openapi: '3.0.3', paths })).actions ?? {};

test.each([
  ['authorize', 'capture', 'void'],
  ['authorise', 'settle', 'cancel'],
  ['pre-auth', 'capture', 'release'],
  ['try', 'confirm', 'cancel'],
  ['prepare', 'commit', 'rollback'],
])('%s holds, and its id is kept for %s and %s', async (hold, commit, abort) => {
  const actions = await actionsOf({
    [`/${hold}`]: post({ amount: 100, currency: 'EUR' }, { id: 'auth_example' }),
    [`/${commit}`]: post({ id: 'auth_example', amount: 100 }),
    [`/${abort}`]: post({ id: 'auth_example' }),
  });
  const [kept] = Object.keys(actions[hold]?.keep ?? {});
  expect(actions).toMatchObject({
    [hold]: { call: `POST /${hold}`, holds: hold, keep: { [`${kept}`]: '/id' } },
    [commit]: { after: hold, makes: hold, body: { id: `{${kept}}`, amount: 100 } },
    [abort]: { after: hold, undoes: hold, body: { id: `{${kept}}` } },
  });
});

test.each([
  [
    'the same example',
    { id: 'a', result: { pspReference: '881' } },
    { originalReference: '881' },
    '/result/pspReference',
  ],
  ['the same name', { requestId: 'a', txn_ref: 'b' }, { txn_ref: 'c' }, '/txn_ref'],
  ['its name alone', { id: 'a' }, { transaction_id: 'b' }, '/id'],
])('the field of the id is found by %s', async (_, response, body, pointer) => {
  const { authorize, capture } = await actionsOf({
    '/cards/authorize': post({ amount: 100 }, response),
    '/cards/capture': post({ merchant_id: 'shop', ...body }),
  });
  const [[kept, source] = []] = Object.entries(authorize?.keep ?? {});
  expect(source).toBe(pointer);
  expect(Object.values(Object(capture?.body))).toEqual(['shop', `{${kept}}`]);
});

test('an id in the query is kept too', async () => {
  const parameters = [{ name: 'id', in: 'query', example: 'auth_example' }];
  const actions = await actionsOf({
    '/hold': post({ amount: 100 }, { id: 'auth_example' }),
    '/capture': { post: { parameters } },
  });
  expect(actions.capture?.call).toBe(`POST /capture?id={${Object.keys(actions.hold?.keep ?? {})}}`);
});

test('a refund follows the capture, and names what that has made', async () => {
  const { capture, refund } = await actionsOf({
    '/authorize': post({ amount: 100 }, { id: 'auth_example' }),
    '/capture': post({ id: 'auth_example' }, { id: 'capture_example' }),
    '/refund': post({ id: 'capture_example' }),
  });
  expect(refund).toMatchObject({ after: 'capture', body: { id: `{${Object.keys(capture?.keep ?? {})}}` } });
});

test("a name that the client has chosen stays the client's", async () => {
  const actions = await actionsOf({
    '/try': post({ order_id: 'order-17', amount: 100 }, { id: 'a' }),
    '/confirm': post({ order_id: 'order-17' }),
  });
  expect(actions).toMatchObject({
    try: { holds: 'try', body: { order_id: '{order}' } },
    confirm: { after: 'try', body: { order_id: '{order}' } },
  });
});

test('the /authorize of OAuth is no hold', async () => {
  const actions = await actionsOf({
    '/authorize': post({ client_id: 'shop', response_type: 'code' }, { code: 'a' }),
    '/payments': post({ amount: 100 }, { id: 'pay_example' }),
    '/capture': post({ id: 'pay_example' }),
  });
  expect(Object.keys(actions)).toEqual(['payments', 'capture']);
  expect(actions.capture?.after).toBe('payments');
});

test('a hold that a verb of the collection makes is captured and canceled by its id', async () => {
  const step = post({}, { depositId: 'd1', status: 'any' });
  const { authorize, capture, cancel, refund } = await actionsOf({
    '/deposits/authorize': post({ amount: 50 }, { depositId: 'd1', status: 'authorized' }),
    ...Object.fromEntries(['capture', 'cancel', 'refund'].map((verb) => [`/deposits/{depositId}/${verb}`, step])),
  });
  const [[kept, source] = []] = Object.entries(authorize?.keep ?? {});
  expect(source).toBe('/depositId');
  expect([capture, cancel, refund]).toMatchObject([
    { call: `POST /deposits/{${kept}}/capture`, after: 'authorize' },
    { call: `POST /deposits/{${kept}}/cancel`, after: 'authorize' },
    { after: 'capture' },
  ]);
});

const objectOf = (properties: object) => ({ type: 'object', properties });
const HOLD = objectOf({ id: { type: 'string' }, status: { type: 'string', enum: ['authorized', 'captured'] } });

test.each([
  ['/data/id', objectOf({ data: HOLD })],
  ['/data/id', objectOf({ requestId: { type: 'string' }, data: HOLD })],
  ['/hold/id', objectOf({ hold: HOLD })],
  ['/result/data/id', objectOf({ ok: { type: 'boolean' }, result: objectOf({ data: HOLD }) })],
])('the id is found at %s inside an envelope', async (pointer, schema) => {
  const responses = { 200: { content: { 'application/json': { schema } } } };
  const { holds } = await actionsOf({
    '/holds': { post: { requestBody: json({ amount: 100 }), responses } },
    '/holds/{id}/capture': { post: { responses } },
  });
  expect(Object.values(holds?.keep ?? {})).toEqual([pointer]);
});

const operation = (method: string, body: object = {}) => ({ [method]: post(body, { paymentId: 'p' }).post });

test.each(['put', 'patch'])('a capture and a refund by %s name the id that the client has chosen', async (method) => {
  const actions = await actionsOf({
    '/payments/authorize': operation('post', { orderId: 'order-48213', amount: 100 }),
    '/payments/{orderId}': operation(method, { note: 'a' }),
    '/payments/{orderId}/capture': operation(method),
    '/payments/{orderId}/refund': operation(method),
  });
  expect(Object.keys(actions)).toEqual(['authorize', 'capture', 'refund']);
  expect(actions).toMatchObject({
    capture: { call: `${method.toUpperCase()} /payments/{order}/capture`, after: 'authorize', makes: 'authorize' },
    refund: { call: `${method.toUpperCase()} /payments/{order}/refund`, after: 'capture', undoes: 'authorize' },
  });
});

test.each([
  [['/holds', '/holds/{id}/capture', '/holds/{id}/void']],
  [['/holds', '/holds/capture/{id}', '/holds/void/{id}']],
  [['/authorize', '/capture', '/void']],
])('the ends of a hold give the same draft by PUT as by POST: %s', async ([hold = '', ...ends]) => {
  const draftBy = (method: string) =>
    actionsOf({
      [hold]: operation('post', { amount: 100 }),
      ...Object.fromEntries(ends.map((path) => [path, operation(method, { paymentId: 'p' })])),
    });
  const [byPut, byPost] = [await draftBy('put'), await draftBy('post')];
  expect(Object.keys(byPut)).toHaveLength(3);
  expect(JSON.stringify(byPut).replaceAll('PUT', 'POST')).toBe(JSON.stringify(byPost));
});

test('a PUT that only updates what a POST has made is left out', async () => {
  const actions = await actionsOf({ '/payments': operation('post'), '/payments/{id}': operation('put') });
  expect(Object.values(actions).map(({ call }) => call)).toEqual(['POST /payments']);
});
