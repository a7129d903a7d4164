/** What the program sends to a provider as a credential is hidden wherever it turns up. */
import { expect, it } from 'vitest';
import { Credentials } from '../../../extras/effects/drivers/credentials.ts';

const NONCE = '0123456789';
const UUID = '00000000-aaaa-4bbb-8ccc-000000000000';

interface Sent {
  readonly query?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

function shown(value: string, { query = '', headers = {}, body = '' }: Sent, key = 'header:X-Once-Key'): string {
  const credentials = new Credentials();
  credentials.addCall({ method: 'POST', url: `/login?${query}`, headers, body: Buffer.from(body) }, key);
  return credentials.secretHider(NONCE)(value);
}

it.each<[string, Sent]>([
  ['made-up', { query: 'api_key=made-up' }],
  ['made up!', { query: 'key=made%20up%21' }],
  ['madeUpInQuery2', { query: 'appid=madeUpInQuery2' }],
  ['madeUpInQuery2', { query: 'k=madeUpInQuery2' }],
  ['made-up', { body: 'client_secret=made-up' }],
  ['made-up', { body: '{"secret_id":"made-up"}' }],
  ['made-up', { body: '{"login":{"password":"made-up"}}' }],
  ['made-up', { body: '<login><transactionToken>made-up</transactionToken></login>' }],
  [UUID, { body: `licence=${UUID}` }],
  ['madeuphere', { headers: { 'ocp-apim-subscription-key': 'madeuphere' } }],
  ['madeUp12', { headers: { 'x-partner': 'madeUp12' } }],
  ['madeUp12', { headers: { 'x-partner': 'Signed madeUp12' } }],
  ['correcthorsebattery', { headers: { 'x-partner': 'correcthorsebattery' } }],
  ['made-up', { headers: { authorization: 'Bearer made-up' } }],
])('hides %s of %j', (secret, sent) => {
  expect(shown(`refused ${secret}, sorry`, sent)).toBe('refused ***, sorry');
});

it.each<[string, Sent]>([
  [UUID, { headers: { 'x-once-key': UUID }, body: `note=${UUID}` }],
  [UUID, { headers: { 'idempotency-key': UUID } }],
  [UUID, { body: `customer_id=${UUID}&reference=${UUID}` }],
  [`order-${NONCE}-charge`, { headers: { 'x-dedupe-key': `order-${NONCE}-charge` } }],
  [`auth_${NONCE}_1`, { body: `authorization=auth_${NONCE}_1` }],
  ['application/json', { headers: { 'content-type': 'application/json' } }],
  [
    '100000000000 Subscription international ann1@example.test',
    { body: 'amount=100000000000&a=Subscription&b=international&c=ann1@example.test' },
  ],
])('shows %s of %j', (text, sent) => {
  expect(shown(text, sent)).toBe(text);
});

it('shows an idempotency key that is a field', () => {
  expect(shown(UUID, { body: `request_key=${UUID}` }, 'body:request_key')).toBe(UUID);
});
