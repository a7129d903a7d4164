/** What OpenAPI and HAR say about servers, parameters, bounds and order. Ajv judges the values that are made up. */
import { Ajv } from 'ajv';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { EffectsFile } from '../../../../conformance/harness/effects-file/system-schema.ts';
import { withoutSecretValues } from '../../../../extras/effects/learn/client.ts';
import { numberFor, textFor } from '../../../../extras/effects/learn/leaves.ts';
import { learnServer } from '../../learn/server.ts';
import { recordingIn } from '../../learn/source.ts';

async function learnt(file: object): Promise<EffectsFile> {
  const recording = recordingIn(Buffer.from(JSON.stringify(file)), undefined);
  const nothing = { command: [], here: '.', isContained: false, variables: [], upstreams: {}, serve: undefined };
  const draft = recording.ok ? await learnServer({ ...nothing, recording: recording.value }) : recording;
  if (!draft.ok) throw new Error(JSON.stringify(draft.problems));
  return draft.value;
}

const taking = (schema: object, more = {}) => ({
  post: { requestBody: { content: { 'application/json': { schema } } }, ...more },
});
const api = (paths: object, more = {}) => learnt({ openapi: '3.1.0', paths, ...more });
const secured = (key: object) => ({ components: { securitySchemes: { key } }, security: [{ key: [] }] });
const ajv = new Ajv();

it('makes up numbers and texts within their bounds', async () => {
  const bounds = fc.tuple(
    fc.constantFrom('minimum', 'exclusiveMinimum'),
    fc.constantFrom('maximum', 'exclusiveMaximum'),
  );
  await fc.assert(
    fc.property(
      bounds,
      fc.nat(1_000),
      fc.nat(50),
      fc.constantFrom('amount', 'note'),
      ([low, high], least, span, name) => {
        const number = { type: 'integer', [low]: least, [high]: least + span + 2 };
        const text = { type: 'string', minLength: least % 20, maxLength: (least % 20) + span + 1 };
        return ajv.validate(number, numberFor(number, name)) && ajv.validate(text, textFor(text, name));
      },
    ),
  );
  expect(textFor({ pattern: '^[A-Z]{2}\\d{3}$' }, 'code')).toMatch(/^[A-Z]{2}\d{3}$/);
});

it('fills in the variables of a server', async () => {
  const servers = [{ url: 'http://shop.test/api/{version}', variables: { version: { default: 'v2' } } }];
  expect((await api({ '/payments': { post: {} } }, { servers })).actions?.payments?.call).toBe('POST /api/v2/payments');
});

it('lets the inner server and parameter win, and sends a key in the query', async () => {
  const mode = (example: string) => ({ parameters: [{ name: 'mode', in: 'query', required: true, example }] });
  const item = {
    servers: [{ url: '/billing' }],
    ...mode('general'),
    ...taking({ properties: { amount: { type: 'integer', maximum: 500 } } }, mode('own')),
  };
  const { actions } = await api({ '/payments': item }, secured({ type: 'apiKey', in: 'query', name: 'api_key' }));
  expect(actions?.payments).toMatchObject({
    call: 'POST /billing/payments?mode=own&api_key={env.CLIENT_API_KEY}',
    body: { amount: 90 },
  });
});

it.each(['properties', 'required', 'items', 'allOf'])('ends on schemas that refer to each other by %s', async (how) => {
  const names = Array.from({ length: 30 }, (_, index) => `t${index}`);
  const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` });
  const properties = Object.fromEntries(
    names.map((name) => [name, how === 'items' ? { type: 'array', items: ref(name) } : ref(name)]),
  );
  const schema =
    how === 'allOf' ? { allOf: names.map(ref) } : { properties, required: how === 'required' ? names : [] };
  const schemas = Object.fromEntries(names.map((name) => [name, schema]));
  expect(
    JSON.stringify(await api({ '/payments': taking(ref('t0')) }, { components: { schemas } })).length,
  ).toBeLessThan(4_000);
});

it('takes the authorization of a card for no login, and refunds no more than was paid', async () => {
  const amount = (example: number) => taking({ properties: { amount: { example } } });
  const paths = {
    '/payments': amount(500),
    '/payments/{id}/refunds': amount(9_000),
    '/auth': taking({ properties: { card_number: {} } }),
  };
  const { given, services, actions } = await api(paths, secured({ type: 'http', scheme: 'bearer' }));
  expect([given, Object(services.server).headers, actions?.refunds?.body]).toEqual([
    undefined,
    { authorization: 'Bearer {env.CLIENT_AUTHORIZATION}' },
    { amount: 500 },
  ]);
});

const post = (path: string, startedDateTime?: string, body = {}) => ({
  startedDateTime,
  request: { method: 'POST', url: `http://shop.test${path}`, postData: { text: JSON.stringify(body) } },
  response: { status: 200, content: { text: '{"id":"pay_71"}' } },
});
const ENTRIES = [
  post('/payments', '2030-01-01T12:00:00+02:00'),
  post('/payments/pay_71/confirm', '2030-01-01T10:00:01Z'),
  post('/payments/pay_71/capture', '2030-01-01T10:00:02Z'),
];

it('sorts a recording by time', async () => {
  expect(await learnt({ log: { entries: ENTRIES.toReversed() } })).toEqual(await learnt({ log: { entries: ENTRIES } }));
});

it('lets the capture make what was confirmed', async () => {
  expect((await learnt({ log: { entries: ENTRIES } })).actions).toMatchObject({
    confirm: { holds: 'payments' },
    capture: { makes: 'payments' },
  });
});

it('keeps the ObjectId of a product, and hides that of a session', async () => {
  const body = { _id: '64b000000000000000000001', sessionId: '64b000000000000000000002' };
  const { actions } = await learnt({ log: { entries: [post('/pay', undefined, body)] } });
  expect(actions?.pay?.body).toEqual({ ...body, sessionId: '{env.CLIENT_SESSION_ID}' });
});

it('hides a secret of one letter as a value, and not in prose', () => {
  expect(withoutSecretValues('a step was answered {"pw":"a"}', { PW: 'a' })).toBe('a step was answered {"pw":"***"}');
});

it.each(['giftCode', 'code', 'voucher_number'])('hides a %s that only looks like an ObjectId', async (name) => {
  const secret = '9f8e7d6c5b4a39281706f5e4';
  const draft = await learnt({ log: { entries: [post('/pay', undefined, { [name]: secret })] } });
  expect(JSON.stringify(draft)).not.toContain(secret);
});

it.each([
  ['note', { pattern: '^[\\S\\s]*$', minLength: 1, maxLength: 127 }],
  ['note', { pattern: '^(?!\\s*$)[\\w-]+$' }],
  ['value', { pattern: '^\\d+(\\.\\d{1,2})?$' }],
  ['currency', { pattern: '^[a-z]{3}$' }],
])('makes up a %s that fits %j', (name, schema) => {
  expect(ajv.validate({ type: 'string', ...schema }, textFor(schema, name))).toBe(true);
});

it.each(['200', null])('keeps the answers of a recording whose status is %j', async (status) => {
  const entries = ENTRIES.map((each) => ({ ...each, response: { ...each.response, status } }));
  expect(await learnt({ log: { entries } })).toEqual(await learnt({ log: { entries: ENTRIES } }));
});
