/** The mock answers as docs/extras/effects/providers.md says. */
import { brotliCompressSync, deflateSync, gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { bodyOf } from '../../../../conformance/harness/mocks/body.ts';
import { KNOWN } from '../../../known.ts';
import { seedOr } from '../../../search.ts';
import { mock } from './mock.ts';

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
    await ask('POST /p', 'order=9', 'b', 'refused');
    expect(await ask('POST /p', 'order=9', 'b')).toMatchObject([402, '', { error: { code: 'declined' } }]);
  });

  it('carries out only one of two requests that come at the same moment with the same key', KNOWN, async () => {
    const ask = mock({ do: 'POST /p' });
    expect(await Promise.all([ask('POST /p', 'order=7', 'a'), ask('POST /p', 'order=7', 'a')])).toMatchObject([
      [200, 'stands', { id: 'pay_n_1' }],
      [200, '', { id: 'pay_n_1' }],
    ]);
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

describe('an undo', () => {
  const pay = { do: 'POST /payments', undo: 'POST /refunds' };

  it('that names an unknown id finds nothing', async () => {
    const [guessed, told] = [mock(pay), mock({ ...pay, undo: { call: 'POST /refunds', by: 'of' } })];
    for (const ask of [guessed, told]) await ask('POST /payments', 'order=7');
    expect([await guessed('POST /refunds', 'paymentId=8'), await told('POST /refunds', 'of=7')]).toMatchObject([
      [404, '', {}],
      [404, '', {}],
    ]);
    expect([await guessed('POST /refunds', 'paymentId=7'), await told('POST /refunds', 'of=pay_n_1')]).toMatchObject([
      [200, 'gone', {}],
      [200, 'gone', {}],
    ]);
  });

  it('is whole whatever its amount, unless the file names the field', async () => {
    const ask = mock(pay);
    await ask('POST /payments', 'amount=900');
    expect(await ask('POST /refunds', 'amount=9')).toMatchObject([200, 'gone', {}]);
  });

  it('is refused in another currency', async () => {
    const ask = mock({ ...pay, amount: 'sum', currency: 'in' });
    await ask('POST /payments', 'sum=9&in=EUR');
    expect(await ask('POST /refunds', 'sum=9&in=usd')).toMatchObject([422, '', { error: { code: 'wrong_amount' } }]);
    expect(await ask('POST /refunds', 'sum=9&in=eur')).toMatchObject([200, 'gone', {}]);
  });

  it('never gives back more than was paid, and ends the effect with the last cent', () => {
    const cents = fc.integer({ min: 1, max: 30 });
    const law = fc.property(cents, fc.array(cents), async (paid, parts) => {
      const ask = mock({ ...pay, amount: 'sum' });
      await ask('POST /payments', `sum=${paid / 100}`);
      let left = paid;
      for (const part of parts) {
        const [, moved] = await ask('POST /refunds', `sum=${part / 100}`);
        expect(moved).toBe(part > left ? '' : part === left ? 'gone' : 'part');
        if (part <= left) left -= part;
      }
    });
    return fc.assert(law, { seed: seedOr(1), numRuns: 60 });
  });
});

it('a balance is drawn on by each order for itself, and a stale figure is refused', async () => {
  const balance = { start: 900, expected: 'available' };
  const ask = mock(
    { do: 'POST /refunds', same: 'charge', amount: 'amount', balance },
    { routes: { 'GET /charges/:id': { available: '{pay.balance}' } } },
  );
  expect(await ask('POST /refunds', 'charge=a&amount=200&available=900')).toMatchObject([200, 'stands', {}]);
  expect(await ask('POST /refunds', 'charge=a&amount=200&available=900')).toMatchObject([412, '', {}]);
  expect(await ask('POST /refunds', 'charge=a&amount=701&available=700')).toMatchObject([422, '', {}]);
  expect([await ask('GET /charges/a'), await ask('GET /charges/b')]).toEqual([
    [200, '', { available: 700 }],
    [200, '', { available: 900 }],
  ]);
});

describe('a provider that the file describes', () => {
  it('answers in XML, with the text of the request escaped, and declines with a 200', async () => {
    const ask = mock({
      do: { call: 'POST /', reply: { text: '<Sent id="{id}">{request.mail.to}</Sent>' } },
      refusal: { status: 200, text: 'RESULT=12' },
    });
    expect(await ask('POST /', '<mail><to>A &amp; B</to></mail>')).toEqual([
      200,
      'stands',
      'application/xml <Sent id="pay_n_1">A &#38; B</Sent>',
    ]);
    expect(await ask('POST /', '', 'k', 'refused')).toEqual([200, '', 'text/plain RESULT=12']);
  });

  it('says what a repeat gets, and does not count a harmless hold', async () => {
    const repeat = { status: 422, json: { issue: 'ALREADY_CAPTURED', id: '{id}' } };
    const ask = mock({
      prepare: 'POST /o',
      commit: { call: 'POST /o/:id/c', repeat },
      abort: 'DELETE /o/:id',
      harmlessHold: true,
    });
    expect([await ask('POST /o'), await ask('POST /o'), await ask('DELETE /o/pay_n_2')]).toMatchObject(
      Array(3).fill([200, '', {}]),
    );
    expect(await ask('POST /o/pay_n_1/c')).toMatchObject([200, 'stands', {}]);
    expect(await ask('POST /o/pay_n_1/c')).toEqual([422, '', { issue: 'ALREADY_CAPTURED', id: 'pay_n_1' }]);
  });
});

describe('a body', () => {
  const json = '{"a":{"b":"7"}}';
  const part = '--x\r\nContent-Disposition: form-data; name="a[b]"\r\n\r\n7\r\n--x--\r\n';

  it.each([
    ['gzip', { 'content-encoding': 'gzip' }, gzipSync(json)],
    ['deflate', { 'content-encoding': 'deflate' }, deflateSync(json)],
    ['brotli', { 'content-encoding': 'br' }, brotliCompressSync(json)],
    ['a byte order mark', {}, Buffer.from(`\uFEFF${json}`)],
    ['multipart', { 'content-type': 'multipart/form-data; boundary="x"' }, Buffer.from(part)],
    ['XML', {}, Buffer.from('<?xml version="1.0"?><s:a k="v"><nil/><b> 7 </b></s:a>')],
  ])('is read with %s', (_, headers, bytes) => {
    expect(bodyOf(headers, bytes).fields).toEqual({ a: { b: '7' } });
  });

  it('that is not understood says so', () => {
    expect(bodyOf({ 'content-encoding': 'gzip' }, Buffer.from(json)).whyUnparsed).toBe('cannot be unpacked as gzip');
    expect(bodyOf({}, Buffer.from([8, 1, 18])).whyUnparsed).toContain('neither JSON');
    expect(bodyOf({}, Buffer.alloc(0)).whyUnparsed).toBeUndefined();
  });
});

it('an undo that comes first fences its own order alone, also without same', async () => {
  const ask = mock({ do: 'POST /seats', undo: 'POST /cancel', fenced: true });
  await ask('POST /cancel', { buyer: 'ann' });
  const [[, own], [, other]] = [await ask('POST /seats', { buyer: 'ann' }), await ask('POST /seats', { buyer: 'bo' })];
  expect([own, other]).toEqual(['', 'stands']);
});
