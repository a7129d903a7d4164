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
