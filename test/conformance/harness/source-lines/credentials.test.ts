/** A quoted line of code loses its credentials, and keeps what explains a bug. */
import { expect, test } from 'vitest';
import { withoutCredentials } from '../../../../conformance/harness/source-lines/credentials.ts';

test.each([
  ['requests.post(url, auth=("shop", "swordfish"))', 'requests.post(url, auth=("***", "***"))'],
  ["const password = env['PW'] ?? 'swordfish';", "const password = env['PW'] ?? '***';"],
  ["createHmac(kind, 'our-signing-phrase')", "createHmac(kind, '***')"],
  ["const STRIPE_KEY = 'swordfish';", "const STRIPE_KEY = '***';"],
  ["connect('shop', 'hunter2')", "connect('shop', '***')"],
  ['db.Exec("ALTER ROLE shop PASSWORD \'swordfish\'")', 'db.Exec("ALTER ROLE shop PASSWORD \'***\'")'],
  ['MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQC7', '***'],
])('%s is shown as %s', (line, shown) => {
  expect(withoutCredentials(line)).toBe(shown);
});

test('the name of a credential counts for its value in the next line', () => {
  expect(withoutCredentials("  'swordfish';", 'const secret =')).toBe("  '***';");
  expect(withoutCredentials("return 'done';", 'check(secret);')).toBe("return 'done';");
});

test.each([
  "if (holds.get(key)?.state === 'held' || authorization.state === 'open') return 'done';",
  'await db.query("UPDATE holds SET state = \'posted\' WHERE key = $1", [idempotencyKey]);',
  "if (error.code === '40P01' || error.code === '23505') return 'unknown';",
  "await send('/v1/payment_intents', { 'x-token': token });",
])('%s stays', (line) => {
  expect(withoutCredentials(line)).toBe(line);
});
