/** Drafts from HAR files and OpenAPI documents, without a server. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readSpec } from '../../../../conformance/harness/effects-file/reader/read.ts';
import type { EffectsFile } from '../../../../conformance/harness/effects-file/system-schema.ts';
import type { CallEvent } from '../../../../conformance/harness/events/events.ts';
import { guessFrom } from '../../../../extras/effects/learn/guess.ts';
import { relayedMatchers } from '../../../../extras/effects/learn/relayed.ts';
import { runsOf } from '../../../../test/level.ts';
import { ENCODINGS } from '../../../../test/model/saved-forms.ts';
import { seedOr } from '../../../../test/search.ts';
import { learnServer } from '../../learn/server.ts';
import { recordingIn } from '../../learn/source.ts';

const NOTHING = { command: [], here: '.', isContained: false, variables: [], upstreams: {}, serve: undefined };

async function learnt(file: object | string | Uint8Array): Promise<EffectsFile | string> {
  const bytes = file instanceof Uint8Array ? file : Buffer.from(typeof file === 'string' ? file : JSON.stringify(file));
  const recording = recordingIn(bytes, undefined);
  const draft = recording.ok ? await learnServer({ ...NOTHING, recording: recording.value }) : recording;
  if (!draft.ok) return draft.problems.map(({ reason, remedy }) => `${reason} ${remedy}`).join('\n');
  const printed = JSON.parse(JSON.stringify(draft.value));
  expect(readSpec(printed)).toMatchObject({ ok: true });
  return printed;
}

interface Parts {
  readonly headers?: object;
  readonly body?: object | string;
  readonly status?: number;
  readonly got?: object;
  readonly answer?: object | string;
  readonly type?: string;
}

function entry(call: string, { headers = {}, body, status = 200, got = {}, answer = {}, type }: Parts = {}): object {
  const [method, url = ''] = call.split(' ');
  const pairs = (all: object) => Object.entries(all).map(([name, value]) => ({ name, value }));
  const payload = (value: object | string, mimeType: string) =>
    typeof value === 'string'
      ? { mimeType, text: value }
      : { mimeType: 'application/json', text: JSON.stringify(value) };
  const postData = body && payload(body, 'application/x-www-form-urlencoded');
  return {
    request: { method, url: new URL(url, 'https://shop.test').href, headers: pairs(headers), postData },
    response: { status, headers: pairs(got), content: payload(answer, type ?? 'text/html') },
  };
}
const har = (...entries: readonly object[]) => ({ log: { version: '1.2', creator: { name: 'a' }, entries } });

const browsing = ([password, csrf, session, key]: readonly string[]) => {
  const headers = { Cookie: `sid=${session}`, 'X-Api-Key': key, 'User-Agent': 'a browser' };
  return har(
    entry('GET /', { answer: `<input name="_csrf" value="${csrf}">`, got: { 'Set-Cookie': `sid=${session}` } }),
    entry('GET /api/offers', { answer: [{ id: 'offer_17' }] }),
    entry('GET /api/offers/offer_17?token=unused-1'),
    entry('GET /app.js', { answer: '', type: 'text/javascript' }),
    ...[1, 2, 3, 4, 5].map(() => entry(`POST https://ads.example.test/e?key=${key}`)),
    entry('POST /login', { headers, body: `user=ann&password=${password}&_csrf=${csrf}`, status: 303 }),
    entry('POST /carts', { headers, body: { seat: 7 }, status: 201, got: { Location: 'https://shop.test/carts/7' } }),
    entry('GET /carts/7', { headers, answer: { state: 'open' } }),
    entry('POST /carts/7/pay', { headers: { ...headers, 'Idempotency-Key': 'k' }, body: { echo: session } }),
    entry('GET /carts/7', { headers, answer: { state: 'paid' } }),
    entry('POST /carts/7/refund', { headers }),
  );
};
const SECRETS = ['hunter2', 'c5rf-t0ken', 'sess10n-id', 'opensesame'];

describe('a HAR file', () => {
  it('gives steps, actions, kept values, the key and the books', async () => {
    const draft = await learnt(browsing(SECRETS));
    expect(draft).toMatchObject({
      services: { server: { headers: { 'x-api-key': '{env.CLIENT_API_KEY}' } } },
      key: 'header:idempotency-key',
      given: [
        { call: 'GET /', keep: { csrf: 'text:input name="_csrf" value="*"' } },
        { call: 'POST /login', form: { user: 'ann', password: '{env.CLIENT_PASSWORD}', _csrf: '{csrf}' } },
        { call: 'POST /carts', body: { seat: 7 }, keep: { cart: 'header:location /carts/*' } },
      ],
      actions: {
        pay: { call: 'POST /carts/{cart}/pay', makes: 'pay' },
        refund: { call: 'POST /carts/{cart}/refund', after: 'pay', undoes: 'pay', without: ['other-payload'] },
      },
      books: { pay: { call: 'GET /carts/{cart}', state: '/state', stands: ['paid'], gone: ['open'] } },
      passEnv: expect.arrayContaining(['CLIENT_API_KEY', 'CLIENT_PASSWORD']),
    });
    expect(Object.keys(Object(draft).services.server.headers)).toEqual(['x-api-key']);
    expect(JSON.stringify(draft)).toMatch(/left out \(5\): requests to other hosts.*ads.example.test.*\(1\): static/);
  });

  it.each(['P0ST', '', 'PROPFIND'])('says that it has left out a request with the method "%s"', async (method) => {
    const draft = JSON.stringify(
      await learnt(har(entry('POST /pay'), entry(`${method} /refund`), entry('OPTIONS /pay'))),
    );
    expect(draft).toMatch(/left out \(1\): static assets.*left out \(1\): requests whose method is damaged/);
  });

  it('gives no secret away', () =>
    fc.assert(
      fc.property(fc.array(fc.stringMatching(/^Z[\w-]{7,40}$/), { minLength: 4, maxLength: 4 }), async (secrets) => {
        const printed = JSON.stringify(await learnt(browsing(secrets)));
        for (const secret of secrets) expect(printed).not.toContain(secret);
      }),
      { seed: seedOr(1), numRuns: runsOf(25) },
    ));

  it('gives the same draft however it was saved', async () => {
    const file = browsing(SECRETS);
    for (const encode of Object.values(ENCODINGS))
      expect(await learnt(encode(JSON.stringify(file, null, 2)))).toEqual(await learnt(file));
  });

  it('makes one order of several, but keeps two things that one request names', async () => {
    const order = (id: string, ...words: readonly string[]) => [
      entry('POST /orders', { answer: { id } }),
      ...words.map((word) => entry(`POST /orders/${id}/${word}`)),
    ];
    const folded = await learnt(har(...order('1', 'pay', 'pay'), ...order('2', 'cancel'), ...order('3', 'pay')));
    expect(Object(folded).actions).toEqual({
      pay: { call: 'POST /orders/{orderId}/pay', makes: 'pay' },
      cancel: { call: 'POST /orders/{orderId}/cancel' },
    });
    const wallets = ['wallet_1', 'wallet_2'].map((id) => entry('POST /wallets', { answer: { id } }));
    expect(
      await learnt(har(...wallets, entry('POST /transfers', { body: { from: 'wallet_1', to: 'wallet_2' } }))),
    ).toMatchObject({
      given: [{ keep: { from: '/id' } }, { keep: { to: '/id' } }],
      actions: { transfers: { body: { from: '{from}', to: '{to}' } } },
    });
  });

  it('doubts a header that the client computes for each request, and does not copy it', async () => {
    const signed = ['a1b2c3', 'd4e5f6'].map((proof, at) =>
      entry(`POST /orders/7/${['pay', 'refund'][at]}`, { headers: { 'X-Proof': proof } }),
    );
    const draft = JSON.stringify(await learnt(har(...signed)));
    expect(draft).toContain(
      'cannot send POST /orders/{order}/refund as the client did: its x-proof looks like a signature',
    );
    expect(draft).not.toMatch(/a1b2c3|d4e5f6/);
  });

  it('knows GraphQL, and a lookup that only an earlier action makes possible', async () => {
    const ask = (query: string, data: object, variables?: object) =>
      entry('POST /api', { body: { query, variables }, answer: { data } });
    const draft = await learnt(
      har(
        ask('mutation { login(name: "ann", password: "hunter2") {id} }', {}),
        ask('mutation ($order: ID) { pay(order: $order) }', {}, { order: 'A-17' }),
        ask('query ($order: ID) { payment(order: $order) { id } }', { payment: { id: 'pay_31' } }, { order: 'A-17' }),
        ask('mutation ($id: ID) { refund(id: $id) }', {}, { id: 'pay_31' }),
      ),
    );
    expect(draft).toMatchObject({
      given: [
        { body: { query: 'mutation { login(name: "ann", password: "{env.CLIENT_PASSWORD}") { id } }' } },
        { body: { order: '{order}' }, keep: { payment: '/data/payment/id' }, before: 'refund' },
      ],
      actions: { pay: { graphql: expect.any(String) }, refund: { body: { id: '{payment}' }, after: 'pay' } },
    });
  });
});

const ref = (name: string) => ({ $ref: `#/components/schemas/${name}` });
const json = (schema: object) => ({ content: { 'application/json': { schema } } });
const OPENAPI = {
  openapi: '3.1.0',
  servers: [{ url: 'https://shop.test/v1' }],
  security: [{ bearer: [] }],
  components: {
    securitySchemes: { bearer: { type: 'http', scheme: 'bearer' } },
    schemas: {
      Cart: { properties: { cartId: { type: 'integer' }, status: { enum: ['open', 'paid'] }, next: ref('Cart') } },
      Item: { allOf: [{ required: ['sku'], properties: { sku: { examples: ['A1'] }, note: { type: 'string' } } }] },
    },
  },
  paths: {
    '/carts': { post: { requestBody: json(ref('Item')), responses: { 201: json(ref('Cart')) } } },
    '/carts/{id}': { get: { responses: { 200: json(ref('Cart')) } }, delete: {} },
    '/carts/{cartId}/refund': { post: {} },
    '/carts/{cartId}/pay': {
      post: { parameters: [{ in: 'header', name: 'Idempotency-Key', schema: { format: 'uuid' } }] },
    },
  },
};

describe('an OpenAPI document', () => {
  it('gives an order for each operation that moves money', async () => {
    expect(await learnt(OPENAPI)).toMatchObject({
      services: { server: { headers: { authorization: 'Bearer {env.CLIENT_AUTHORIZATION}' } } },
      keyForm: 'uuid',
      given: [{ call: 'POST /v1/carts', body: { sku: 'A1' }, keep: { cart: '/cartId' } }],
      actions: { pay: { call: 'POST /v1/carts/{cart}/pay', makes: 'pay' }, refund: { after: 'pay', undoes: 'pay' } },
      books: { pay: { call: 'GET /v1/carts/{cart}', state: '/status', stands: ['paid'] } },
      guessed: expect.arrayContaining(['left out (1): DELETE /carts/{id}']),
    });
  });

  it('may have verbs in its paths, and the id at their end', async () => {
    const words = ['create_customer', 'create_intent', 'capture_intent/{id}', 'create_refund/{id}'];
    const paths = Object.fromEntries(words.map((word) => [`/${word}`, { post: {} }]));
    const draft = await learnt({ openapi: '3.0.0', paths });
    expect(draft).toMatchObject({
      given: [{ call: 'POST /create_intent', keep: { capture_intent: '/id' } }],
      actions: {
        capture_intent: { call: 'POST /capture_intent/{capture_intent}' },
        create_refund: { call: 'POST /create_refund/{capture_intent}', after: 'capture_intent' },
      },
    });
  });

  it('may be Swagger 2 in YAML, with what our own files may not have', async () => {
    const swagger = `swagger: "2.0"
basePath: /api
paths:
  /charges:
    post:
      parameters:
        - { in: formData, name: order_id, required: true, type: string }
        - { in: formData, name: amount, required: true, type: integer, maximum: 9223372036854775807 }
      responses: { 200: { schema: { $ref: "other.yaml#/constructor" } } }`;
    expect(await learnt(swagger)).toMatchObject({
      actions: { charges: { call: 'POST /api/charges', form: { order_id: '{order}', amount: '900' } } },
      guessed: expect.arrayContaining([expect.stringContaining('not followed: other.yaml')]),
    });
  });
});

it('a value is not kept from a header without a name, and stays secret', async () => {
  const draft = await learnt(JSON.stringify(browsing(SECRETS)).replace('Set-Cookie', ''));
  expect(draft).toHaveProperty('actions.pay');
  for (const secret of SECRETS) expect(JSON.stringify(draft)).not.toContain(secret);
});

it('a file with any member replaced gives a draft that the reader accepts, or an error', () => {
  const damaged = (file: object, at: number, value: unknown) => {
    let count = 0;
    return JSON.stringify(file, (_, each: unknown) => (count++ === at ? value : each));
  };
  const files = fc.constantFrom<object>(browsing(SECRETS), OPENAPI);
  return fc.assert(
    fc.property(files, fc.nat(300), fc.jsonValue({ maxDepth: 1 }), async (file, at, value) => {
      expect(await learnt(damaged(file, at, value))).toBeTruthy();
    }),
    { seed: seedOr(1), numRuns: runsOf(100) },
  );
});

it.each([
  [JSON.stringify(browsing(SECRETS)).slice(0, 900), /line 1/],
  [JSON.stringify(har(entry('GET /'))), /None of its 1 entries is a request that writes/],
  ['services:\n  shop:\n    image: shop\n', /It is a Compose file.*finality learn FILE/],
  ['{}', /no HAR file or OpenAPI document/],
])('a file that cannot be used is refused: %#', async (file, message) => {
  expect(await learnt(file)).toMatch(message);
});

it('a provider has the faults that its effects allow, and the reader accepts them', () => {
  const seen = [
    ['bank', '/payments', { 'idempotency-key': 'k' }],
    ['bank', '/payments/p1/capture', {}],
    ['bank', '/payments/p1/refund', {}],
    ['seats', '/seats', {}],
    ['paypal', '/v1/oauth2/token', {}],
    ['paypal', '/v2/checkout/orders', {}],
  ] as const;
  const { services, effects } = guessFrom(
    { bank: { env: 'A' }, seats: { env: 'B' }, paypal: { env: 'C' } },
    seen.map(([service, url, headers]) => ({
      service,
      order: 'o',
      raw: { method: 'POST', url, headers, body: Buffer.of() },
    })),
    false,
  );
  const all = ['pending', 'pending-fails', 'needs-action', 'refund-fails', 'hold-expired', 'key-forgotten'];
  expect(Object.values(services).map(({ has }) => has)).toEqual([all, undefined, all]);
  expect([services.paypal?.preset, Object.keys(effects)]).toEqual(['paypal', ['payments', 'seats', 'pay']]);
  const file = { format: 'composite-finality/effects', version: 1, run: 'true', services, effects };
  expect(readSpec(file)).toMatchObject({ ok: true });
});

it.each([
  ['refunds', undefined],
  ['captures', 'POST /:version/payments'],
  ['cancels', 'POST /:version/payments'],
])('a program that sends Adyen %s shows whether its account captures manually', (end, prepare) => {
  const seen = ['/v71/sessions', `/v71/payments/p1/${end}`].map((url) => ({
    service: 'adyen',
    order: 'o',
    raw: { method: 'POST', url, headers: { 'idempotency-key': 'k' }, body: Buffer.of() },
  }));
  const { effects, guessed } = guessFrom({ adyen: { env: 'A' } }, seen, true);
  expect(effects).toEqual({ pay: { at: 'adyen', prepare } });
  expect(guessed.join()).not.toContain('deduplicate');
});

it.each([
  [{ status: 'received' }, { pending: [{ '/status': ['received'] }] }],
  [{ status: 'received', isRefunded: true }, {}],
  [{ pspReference: 'p1' }, {}],
  [undefined, {}],
])("an answer has its provider's meanings only if it says nothing else: %j", (json, signs) => {
  const call = { to: 'psp', text: '{"pspReference":"p1","status":"received"}' } as CallEvent;
  expect(relayedMatchers(json, [call], [{ name: 'psp', preset: 'adyen', effects: [] }])).toEqual(signs);
});

describe('secrets by origin', () => {
  const pay = entry('POST /pay', { headers: { Authorization: 'Bearer Canary-token' } });
  const draftOf = async (...entries: readonly object[]) => {
    const draft = await learnt(har(...entries));
    expect(draft).toHaveProperty('actions.pay');
    expect(JSON.stringify(draft)).not.toMatch(/Canary|4111/i);
    return draft;
  };

  it('a login keeps only its user, however its other values are named and nested', async () => {
    const credentials = [{ type: 'password', value: 'Canary-d' }];
    const body = {
      user: 'ann',
      pw: 'Canary-a',
      pass1: 'Canary-b',
      password: { first: 'Canary-c' },
      credentials,
      pinCode: 4111,
    };
    const draft = await draftOf(entry('POST /login?hint=Canary', { body, headers: { 'X-Word': 'Canary!' } }), pay);
    expect(draft).toHaveProperty('given.0.body', expect.objectContaining({ user: 'ann', pw: '{env.CLIENT_PW}' }));
  });

  it.each<[string, Parts]>([
    ['a new cookie', { got: { 'Set-Cookie': 'sid=Canary-cookie; Path=/' } }],
    ['its cookie renewed', { headers: { Cookie: 'sid=Canary-old' }, got: { 'Set-Cookie': 'sid=Canary-new' } }],
    ['a token that is then sent', { answer: { ausweis: 'Canary-token' } }],
  ])('a request of any name is a login if it gets %s', async (_, parts) => {
    const draft = await draftOf(entry('POST /anmelden', { body: 'kennwort=Canary', ...parts }), pay);
    expect(JSON.stringify(draft)).toContain('{env.CLIENT_KENNWORT}');
  });

  it.each(['/2fa/verify', '/auth/factors/challenge'])('%s is a step of a login', async (path) => {
    await draftOf(entry(`POST ${path}`, { body: { code: 'Canary' } }), pay);
  });

  it('a first item in the cart is no login', async () => {
    const cart = entry('POST /cart/add', { body: { sku: 'tea' }, got: { 'Set-Cookie': 'sid=Canary-cookie' } });
    expect(JSON.stringify(await draftOf(cart, pay))).toContain('"sku":"tea"');
  });

  it('a cookie is secret in a path and inside a text, and so is the number of a card', async () => {
    const body = { cc: '4111-1111-1111-1111', note: 'from CanaryTwo on' };
    const draft = await draftOf(
      entry('POST /pay;jsessionid=CanaryOne', { body, headers: { Cookie: 'a=CanaryOne; b=CanaryTwo' } }),
    );
    expect(draft).toHaveProperty('actions.pay.call', 'POST /pay;jsessionid={env.CLIENT_JSESSIONID}');
  });

  it('a login in the text of a GraphQL query has none either', async () => {
    const query = 'mutation { login(user: "ann", word: "Canary", codes: ["Canary-a", "Canary-b"]) { id } }';
    await draftOf(entry('POST /graphql', { body: { query } }), pay);
  });
});
