/** The mock answers as docs/effects.md says. */
import { describe, expect, it } from 'vitest';
import { specOf } from '../../../conformance/roles/effects/file/defaults.ts';
import { Backend } from '../../../conformance/roles/effects/provider/backend.ts';
import { Ledger, sameOf } from '../../../conformance/roles/effects/provider/ledger.ts';
import { callOf, httpRequest } from '../../../conformance/roles/effects/provider/request.ts';
import type { EffectsFile } from '../../../conformance/roles/index.ts';

function mock(effect: Omit<EffectsFile['effects'][string], 'at'>, service: object = { key: 'header:Idempotency-Key' }) {
  const file = { services: { it: service }, effects: { pay: { ...effect, at: 'it' } } };
  const [spec] = specOf({ format: 'composite-finality/effects', version: 1, ...file }).services;
  if (spec === undefined) throw new Error('no service');
  const backend = new Backend(spec, new Ledger('n', sameOf), new AbortController().signal);
  return async (route: string, body = '', key?: string, isDeclined = false) => {
    const [method = '', url = ''] = route.split(' ');
    const headers = key === undefined ? {} : { 'idempotency-key': key };
    const call = callOf(spec, httpRequest({ method, url, headers, body: Buffer.from(body) }));
    if (call === undefined) throw new Error(`no route ${route}`);
    const { reply, changes } = await backend.carryOut(call, isDeclined);
    return [reply.status, changes.map(({ to }) => to).join(), reply.json] as const;
  };
}

describe('a plain service', () => {
  const held = {
    same: 'order',
    prepare: 'POST /p',
    commit: 'POST /p/:id/commit',
    abort: 'POST /p/:id/abort',
    undo: 'POST /refunds',
    list: 'GET /p',
  };

  it('moves a thing through its states, once each', async () => {
    const ask = mock(held);
    expect(await ask('POST /p', '{"order":7}')).toEqual([200, 'held', { order: 7, id: 'pay_n_1', status: 'held' }]);
    expect(await ask('POST /refunds', 'order=7')).toMatchObject([409, '', { error: { code: 'wrong_state' } }]);
    expect(await ask('POST /p/pay_n_1/commit')).toMatchObject([200, 'stands', { status: 'done' }]);
    expect(await ask('POST /p/pay_n_1/commit')).toMatchObject([200, '', {}]);
    expect(await ask('POST /p/pay_n_1/abort')).toMatchObject([409, '', {}]);
    expect(await ask('POST /refunds', 'payment=pay_n_1')).toMatchObject([200, 'gone', { status: 'undone' }]);
    expect(await ask('POST /p/other/abort')).toMatchObject([404, '', {}]);
    expect(await ask('GET /p?order=7')).toMatchObject([200, '', { data: [{ status: 'undone' }] }]);
    expect(await ask('GET /p?order=8')).toEqual([200, '', { data: [] }]);
  });

  it('stores successes and refusals under their key, quoted or not', async () => {
    const ask = mock(held);
    await ask('POST /p', 'order=7', '"a"');
    await ask('POST /p/pay_n_1/abort');
    expect(await ask('POST /p', 'order=7', 'a')).toMatchObject([200, '', { status: 'held' }]);
    expect(await ask('POST /p', 'order=8', 'a')).toMatchObject([422, '', {}]);
    await ask('POST /p', 'order=9', 'b', true);
    expect(await ask('POST /p', 'order=9', 'b')).toMatchObject([402, '', { error: { code: 'declined' } }]);
  });

  it('has no second effect for an id of the caller, or if the effect is unique', async () => {
    const [put, unique] = [mock({ do: 'PUT /p/:id' }), mock({ do: 'POST /p', same: 'order', unique: true })];
    await Promise.all([put('PUT /p/7'), unique('POST /p', 'order=7')]);
    expect([await put('PUT /p/7'), await unique('POST /p', 'order=7')]).toMatchObject([
      [200, '', { id: '7' }],
      [409, '', { id: 'pay_n_1' }],
    ]);
  });
});

it('the Stripe preset has intents that are confirmed later, searches, and refunds in parts', async () => {
  const ask = mock({ same: 'metadata.order' }, { preset: 'stripe' });
  const intent = '/v1/payment_intents/pi_n_1';
  expect(await ask('POST /v1/payment_intents', 'amount=900&metadata[order]=7')).toMatchObject([
    200,
    '',
    { status: 'requires_confirmation' },
  ]);
  expect(await ask(`POST ${intent}/confirm`)).toMatchObject([
    200,
    'stands',
    { status: 'succeeded', amount_received: 900 },
  ]);
  expect(await ask(`POST ${intent}/cancel`)).toMatchObject([
    400,
    '',
    { error: { code: 'payment_intent_unexpected_state' } },
  ]);
  const found = async (order: number) =>
    (await ask(`GET /v1/payment_intents/search?query=metadata['order']:'${order}'`))[2];
  expect([await found(7), await found(8)]).toMatchObject([{ data: [{ id: 'pi_n_1' }] }, { data: [] }]);
  expect(await ask('POST /v1/refunds', 'payment_intent=pi_n_1&amount=400')).toMatchObject([200, '', { amount: 400 }]);
  expect(await ask('POST /v1/refunds', 'payment_intent=pi_n_1')).toMatchObject([200, 'gone', { amount: 500 }]);
  expect(await ask('POST /v1/refunds', 'payment_intent=pi_n_1')).toMatchObject([
    400,
    '',
    { error: { code: 'charge_already_refunded' } },
  ]);
});
