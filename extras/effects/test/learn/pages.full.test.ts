/** `finality learn` with a server whose customers pay on a page of the provider, and which hears of it by a webhook. */
import { cpSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { folder } from '../../../../test/bin/folder.ts';
import { CAN_CONTAIN, flat, HEAD, only, PROGRAMS } from '../tested.ts';

const { path, finality, written, remove } = folder();
afterAll(remove);
cpSync(`${PROGRAMS}/pages.mjs`, `${path}/pages.mjs`);
written(
  'client.sh',
  'id=$(curl -sf -X POST $BASE_URL/v2/shop/checkout) || exit 1\ncurl -sf $BASE_URL/v2/shop/sales/$(echo $id | cut -d\\" -f4)',
);

const SANDBOX = CAN_CONTAIN ? [] : ['--yes-sandbox'];
const SERVE = [...SANDBOX, '--serve', 'node pages.mjs', '--url', 'STRIPE_URL'];
const learnt = (...options: readonly string[]) => finality(['learn', ...SERVE, ...options, '--', 'sh', 'client.sh']);

it("finds a webhook beside the client's routes, and the draft tells the right shop from the wrong one", () => {
  const draft = JSON.parse(learnt().out);
  expect(draft).toMatchObject({
    services: { stripe: { webhook: { to: 'POST /v2/shop/webhook', secret: 'env:STRIPE_WEBHOOK_SECRET' } } },
    actions: { checkout: { makes: 'pay' } },
    books: { pay: { call: 'GET /v2/shop/sales/{sale}' } },
  });
  const verdict = (MUTANT: string) => {
    const file = {
      ...draft,
      env: { MUTANT },
      limits: { settleMs: 30 },
      ...only('webhook-twice', 'together', 'needs-action'),
    };
    return finality(['test', 'effects', written('draft.json', JSON.stringify(file)), '--depth', '1', ...SANDBOX]).code;
  };
  expect([verdict(''), verdict('twice'), verdict('early')]).toEqual([0, 1, 1]);
});

it('says that it has found no webhook, and takes one that is named', () => {
  const elsewhere = ['--env', 'EVENTS_AT=/paid'];
  expect(JSON.parse(learnt(...elsewhere).out).guessed.join()).toMatch(/takes no webhooks.*--webhook/);
  expect(JSON.parse(learnt(...elsewhere, '--webhook', '/paid').out).services.stripe.webhook.to).toBe('POST /paid');
  expect(learnt('--webhook', 'paid')).toMatchObject({ code: 64, err: expect.stringContaining('takes a path') });
});

it("does not blame a server for a pending payment if it answers with its provider's answer", () => {
  const client = ['sh', '-c', 'curl -sf -X POST $BASE_URL/v2/shop/charge'];
  const draft = JSON.parse(finality(['learn', ...SERVE, '--', ...client]).out);
  const verdict = (charge: object) => {
    const services = { ...draft.services, stripe: { preset: 'stripe', env: 'STRIPE_URL', has: ['pending-fails'] } };
    const file = {
      ...draft,
      services,
      actions: { charge: { ...charge, idempotent: false } },
      ...only('pending-fails'),
    };
    return finality(['test', 'effects', written('draft.json', JSON.stringify(file)), '--depth', '1', ...SANDBOX]).code;
  };
  expect([verdict(draft.actions.charge), verdict({ ...draft.actions.charge, pending: undefined })]).toEqual([0, 2]);
});

it("shows the server's error when the client fails", () => {
  const { code, err } = learnt('--env', 'MUTANT=broken');
  expect([code, flat(err)]).toEqual([
    3,
    expect.stringMatching(/the server exited with 1: RangeError: the catalog is empty/),
  ]);
});

it('says where a document promises an id that the answer does not have', () => {
  const schema = { properties: { checkoutId: { type: 'string' } } };
  const paths = { '/checkout': { post: { responses: { 200: { schema } } } }, '/refund/{checkoutId}': { post: {} } };
  written('swagger.json', JSON.stringify({ swagger: '2.0', basePath: '/v2/shop', paths }));
  const { guessed } = JSON.parse(finality(['learn', 'swagger.json', ...SERVE]).out);
  expect(guessed.join()).toMatch(/refund.* lacks a value of an earlier request.*nothing at "\/checkoutId"/);
});

it("leaves the password of the harness's database in the file", () => {
  const env = { DB_PASSWORD: '{database.password}', DB_PORT: '{database.port}' };
  const file = {
    ...HEAD,
    version: 2,
    serve: { run: 'node pages.mjs', port: 'env:PORT' },
    client: 'sh client.sh',
    database: { kind: 'postgres' },
    services: { stripe: { preset: 'stripe', env: 'STRIPE_URL' } },
    effects: { pay: { at: 'stripe' } },
    env: { ...env, API_SECRET: 'hunter2-hunter2' },
  };
  const draft = JSON.parse(finality(['learn', written('client.json', JSON.stringify(file)), ...SANDBOX]).out);
  expect([draft.env, draft.passEnv]).toEqual([env, ['API_SECRET']]);
});
