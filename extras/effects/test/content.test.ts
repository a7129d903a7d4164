/** The values of a message: those that a trace shows, and those that tell it from another. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { contentFingerprintOf, fieldsIn, shownValues } from '../../../extras/effects/history/content.ts';
import { seedOr } from '../../../test/search.ts';

const shown = (label: string, ...parts: string[]) => shownValues(label, parts.flatMap(fieldsIn));

it.each([
  ['{"amount":10.5,"order":{"status":"paid","note":"hunter"},"at":1798761600}', 'amount=10.5, order.status=paid'],
  ['credit=90&credit_card=1234', 'credit=90'],
  ['items=0&cvc=123&number=4242424242424242', 'items=0'],
  ['[[7],{"ok":false}]', '0.0=7, 1.ok=false'],
  ['\x80\x04hunter', ''],
])('%j shows "%s"', (body, values) => {
  expect(shown('POST /pay', body)).toBe(values);
});

it('shows an amount beside a secret', () => {
  expect(shown('POST /cards/authorize', '{"pin":1234,"amount":{"value":10}}')).toBe('amount.value=10');
});

it('shows no value that a name beside it calls a secret', async () => {
  const names = fc.constantFrom('password', 'user.pin', 'OTP', 'apiKey', 'token_type', 'verification', 'mfa', 'csc');
  const property = fc.property(names, fc.oneof(fc.nat().map(String), fc.lorem({ maxCount: 1 })), (name, secret) => {
    expect(shown('POST /pay', JSON.stringify({ [name]: secret }), `${name}=${secret}`)).toBe('');
    expect(shown('POST /pay', JSON.stringify({ fields: [{ name, value: secret }] }))).toBe('');
    expect(shown(`POST /${name}`, JSON.stringify({ args: [secret] }), `value=${secret}`)).toBe('');
    expect(shown('HSET user:?', name, secret)).toBe('');
    expect(shown(`SET ${name}:?`, secret)).toBe('');
  });
  await fc.assert(property, { seed: seedOr(1) });
});

it('takes two messages for the same exactly if only their keys, times and attempts differ', async () => {
  const messages = fc.record({
    items: fc.nat(2),
    key: fc.uuid(),
    sentAt: fc.date({ noInvalidDate: true }),
    attempt: fc.nat(),
  });
  const meaning = (message: object) => contentFingerprintOf(fieldsIn(JSON.stringify(message)));
  const property = fc.property(messages, messages, (one, other) => {
    expect(meaning(one) === meaning(other)).toBe(one.items === other.items);
  });
  await fc.assert(property, { seed: seedOr(1) });
});
