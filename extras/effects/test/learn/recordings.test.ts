/** What a draft takes from a recording: one value for a path parameter, no look-up as an action, and no personal data. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { ValuePlacesInResponse } from '../../../../extras/effects/learn/places.ts';
import { SubstringIndex } from '../../../../extras/effects/learn/text-index.ts';
import { draftOf } from './drafted.ts';

const json = (value: object) => ({ mimeType: 'application/json', text: JSON.stringify(value) });
const post = (path: string, body: object, response: object = {}) => ({
  request: { method: 'POST', url: `https://shop.test${path}`, headers: [], postData: json(body) },
  response: { status: 200, headers: [], content: json(response) },
});
const har = (entries: readonly object[]) => ({ log: { version: '1.2', entries } });

test.each(['merchant', 'merchant_code'])(
  'a path parameter has one value along a chain, also under the name %s',
  async (name) => {
    const operation = (parameter: string, example: string) => ({
      post: {
        parameters: [{ name: parameter, in: 'path', schema: { type: 'string', example } }],
        responses: { 201: {} },
      },
    });
    const paths = {
      '/merchants/{merchant}/readers': operation('merchant', 'AAA'),
      [`/merchants/{${name}}/readers/{reader}/checkout`]: operation(name, 'BBB'),
    };
    const draft = JSON.stringify(await draftOf({ openapi: '3.0.3', paths }));
    const merchants = [...draft.matchAll(/POST \/merchants\/(AAA|BBB)\/readers/g)].map(([, merchant]) => merchant);
    expect(merchants).toEqual([merchants[0], merchants[0]]);
  },
);

test('a look-up is a step if a later request needs it, and never an action', async () => {
  const draft = await draftOf(
    har([
      post('/api/getPrices', { sku: 'tea' }, { price: 900 }),
      post('/api/product-search', { text: 'tea' }),
      post('/api/shipping/quote', { sku: 'tea' }, { id: 'quote_71x' }),
      post('/api/accept-quote', { quoteId: 'quote_71x' }),
      post('/api/check-out', { quoteId: 'quote_71x' }),
    ]),
  );
  expect(Object.keys(draft.actions ?? {})).toEqual(['accept-quote', 'check-out']);
  expect(draft.given?.map(({ call }) => call)).toEqual(['POST /api/shipping/quote']);
  expect(draft.guessed).toContain('taken for look-ups, which get no faults: getPrices, product-search, quote');
});

test('names, addresses and numbers of a person are made up, and those of products stay', async () => {
  const address = {
    name: 'Zelda Quirk',
    line1: '77 Canary Wharf',
    city: 'Zurich',
    postalCode: 'ZQ7 7XZ',
    country: 'GB',
  };
  const draft = await draftOf(
    har([
      post('/login', { email: 'zelda@quirk.example', password: 'Canary-word' }),
      post('/checkout', {
        items: [{ name: 'Green tea' }],
        shipping: { method: { name: 'Express' }, address },
        billing_first_name: 'Zelda',
        phone: '+44 7777 987987',
        dateOfBirth: '1977-07-07',
        note: 'Leave it at 77 Canary Wharf',
        gift: 'Tell yara@quirk.example',
      }),
    ]),
  );
  expect(JSON.stringify(draft)).not.toMatch(/zelda|quirk|canary|zurich|77/i);
  expect(draft.given?.[0]?.body).toMatchObject({ email: '{env.CLIENT_EMAIL}' });
  expect(draft.actions?.checkout?.body).toMatchObject({
    items: [{ name: 'Green tea' }],
    shipping: { method: { name: 'Express' }, address: { postalCode: 'AA1 1AA', country: 'GB' } },
    phone: '+44 1111 111111',
  });
  expect(draft.guessed?.join()).toContain('personal data was replaced by made-up values: name, line1, city');
});

test('the responses that are searched grow with the length of a recording, and not with its square', async () => {
  const searchesFor = async (length: number) => {
    const search = vi.spyOn(ValuePlacesInResponse.prototype, 'of');
    const chained = (_: unknown, n: number) =>
      post(`/carts/step${n % 20}`, { item: `item_${n - 1}x77` }, { id: `item_${n}x77` });
    await draftOf(har(Array.from({ length }, chained)));
    const { length: searches } = search.mock.calls;
    search.mockRestore();
    return searches;
  };
  expect((await searchesFor(400)) / (await searchesFor(40))).toBeLessThan(15);
});

test('the index finds the texts that a search for each would', async () => {
  const text = (minLength: number, maxLength: number) =>
    fc.string({ unit: fc.constantFrom(...'abcd'), minLength, maxLength });
  await fc.assert(
    fc.property(fc.uniqueArray(text(4, 5), { maxLength: 200, size: 'max' }), text(0, 40), (texts, whole) => {
      expect(new SubstringIndex(texts).within(whole)).toEqual(texts.filter((each) => whole.includes(each)));
    }),
  );
});
