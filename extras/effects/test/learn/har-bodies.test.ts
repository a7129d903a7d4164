/** Recorders that do not keep to HAR 1.2: what they have recorded is read, or the draft says that it is missing. */
import { expect, test } from 'vitest';
import { draftOf } from './drafted.ts';

const ID = 'pi_3AbCdEfGhIjKlMnO0pQrStUv';
const JSON_TYPE = 'application/json';

function payAndCapture(postData: unknown, content: unknown, headers: unknown = []): object {
  const entries = [
    {
      request: { method: 'POST', url: 'https://pay.test/payments', headers, postData },
      response: { status: 200, content },
    },
    { request: { method: 'POST', url: `https://pay.test/payments/${ID}/capture` }, response: { status: 200 } },
  ];
  return { log: { version: '1.2', entries } };
}

const asText = (value: object) => ({ mimeType: JSON_TYPE, text: JSON.stringify(value) });

test.each([
  ['parsed', (text: object) => ({ mimeType: JSON_TYPE, text })],
  ['parsed, and still called base64', (text: object) => ({ mimeType: JSON_TYPE, encoding: 'base64', text })],
  ['a bare text', (value: object) => JSON.stringify(value)],
])('a body that is %s gives the draft of a regular one', async (_, written) => {
  const draft = await draftOf(payAndCapture(written({ amount: 900 }), written({ id: ID })));
  expect(draft).toEqual(await draftOf(payAndCapture(asText({ amount: 900 }), asText({ id: ID }))));
  expect(draft.actions).toMatchObject({
    payments: { body: { amount: 900 }, keep: { payment: '/id' } },
    capture: { call: 'POST /payments/{payment}/capture' },
  });
});

test.each([{ text: { amount: 900 } }, { params: [{ name: 'amount', value: 900 }] }, { params: { amount: 900 } }])(
  'a form may be written as %j',
  async (fields) => {
    const postData = { mimeType: 'application/x-www-form-urlencoded', ...fields };
    const draft = await draftOf(payAndCapture(postData, asText({ id: ID })));
    expect(draft.actions?.payments?.form).toEqual({ amount: '900' });
  },
);

test('headers may be one object', async () => {
  const draft = await draftOf(payAndCapture(asText({}), asText({ id: ID }), { 'Api-Version': 7 }));
  expect(draft.actions?.payments?.headers).toEqual({ 'api-version': '7' });
});

test.each([{ size: 36 }, { size: -1, _file: 'a1.json' }])(
  'a body that is not in the file is reported: %j',
  async (content) => {
    const { guessed } = await draftOf(payAndCapture(asText({}), { mimeType: JSON_TYPE, ...content }));
    expect(guessed).toContainEqual(expect.stringContaining('the file lacks bodies of 1 of its writes'));
  },
);
