/** An operation that takes its action in its body becomes one request for each action. */
import { expect, test } from 'vitest';
import { draftOf } from './drafted.ts';

const taking = (schema: object) => ({
  requestBody: { content: { 'application/json': { schema } } },
  responses: { 200: {} },
});
const having = (properties: object) => ({ type: 'object', properties });
const actionsOf = async (paths: object) =>
  (await draftOf({ openapi: '3.0.3', paths: { '/bookings': { post: taking(having({})) }, ...paths } })).actions;

test.each([
  ['an enum', '/bookings/{id}/steps', 'post', having({ step: { enum: ['CANCEL', 'CONFIRM', 'NOTE'] } })],
  [
    'alternatives',
    '/bookings/{id}/events',
    'post',
    { oneOf: ['CONFIRM', 'CANCEL'].map((word) => having({ step: { const: word } })) },
  ],
  ['an update', '/bookings/{id}', 'patch', having({ step: { enum: ['CONFIRM', 'CANCEL'] } })],
])('%s gives a confirm and a cancel', async (_, path, method, schema) => {
  expect(await actionsOf({ [path]: { [method]: taking(schema) } })).toMatchObject({
    confirm: { body: { step: 'CONFIRM' }, after: 'bookings', makes: 'bookings' },
    cancel: { body: { step: 'CANCEL' }, after: 'bookings', undoes: 'bookings' },
  });
});

test('the state in which a new thing begins is no action', async () => {
  const bookings = { post: taking(having({ status: { enum: ['confirmed', 'cancelled'] } })) };
  expect(Object.keys((await actionsOf({ '/bookings': bookings })) ?? {})).toEqual(['bookings']);
});

const bodiesAt = async (path: string, post: object, paths: object = {}) =>
  Object.values((await actionsOf({ ...paths, [path]: { post } })) ?? {})
    .filter(({ call }) => call?.replace(/\{\w+\}/, '{id}') === `POST ${path}`)
    .map(({ body }) => body);

test.each([
  ['/transactions', 'type', ['sale', 'refund']],
  ['/payments', 'action', ['create', 'refund']],
  ['/bookings/{id}/actions', 'action', ['pay', 'cancel']],
])('%s also gets the request that makes the effect', async (path, field, words) => {
  const bodies = await bodiesAt(path, taking(having({ [field]: { enum: words } })));
  expect(bodies).toEqual(words.map((word) => ({ [field]: word })));
});

test.each([
  ['of a new thing in any collection', '/appointments', {}],
  ['by which a search filters', '/bookings/search', {}],
  ['that only the server sets', '/bookings/{id}/guests', { readOnly: true }],
])('a state %s is no action', async (_, path, more) => {
  const post = taking(having({ status: { enum: ['confirmed', 'cancelled'], ...more } }));
  const actions = await actionsOf({ [path]: { post }, '/appointments/{id}/pay': { post: taking(having({})) } });
  expect(Object.keys(actions ?? {}).join()).not.toMatch(/confirmed|cancelled/);
});

const STEPS = '/bookings/{id}/steps';

test("an action keeps the document's example", async () => {
  const media = {
    schema: having({ step: { enum: ['confirm', 'cancel'] } }),
    example: { step: 'confirm', desk: 'north' },
  };
  const post = { requestBody: { content: { 'application/json': media } } };
  expect(await bodiesAt(STEPS, post)).toContainEqual({ step: 'cancel', desk: 'north' });
});

test('an action keeps the fields that all alternatives share', async () => {
  const schema = { ...having({ desk: { example: 'north' } }), oneOf: [having({ step: { const: 'cancel' } })] };
  expect(await bodiesAt(STEPS, taking(schema))).toEqual([{ step: 'cancel', desk: 'north' }]);
});

test('a refund is for no more than was paid', async () => {
  const bookings = { post: taking(having({ amount: { example: 50 } })) };
  const refund = taking(having({ step: { const: 'refund' }, amount: { example: 900 } }));
  expect(await bodiesAt(STEPS, refund, { '/bookings': bookings })).toEqual([{ step: 'refund', amount: 50 }]);
});
