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
  [
    "const bankPassword = process.env.BANK_PASSWORD ?? 'x{7}Qz!rT9';",
    "const bankPassword = process.env.BANK_PASSWORD ?? '***';",
  ],
  ["const HSM_PIN = '483920';", "const HSM_PIN = '***';"],
  ["const secret = '/a{b}c';", "const secret = '***';"],
  ["passphrase: 'correct horse battery',", "passphrase: '***',"],
  ["const token = isLive ? 'swordfish': 'trout';", "const token = isLive ? '***': '***';"],
  ["login(['shop', 'swordfish'])", "login(['***', '***'])"],
  ["if ('open sesame' === password) return;", "if ('***' === password) return;"],
  ["spawn('mysql', ['--password=swordfish'])", "spawn('***', ['***'])"],
  ["connect('shop', 'x{7}Qz!rT9')", "connect('shop', '***')"],
  [
    "fetch('https://monitor.invalid/ping/5f1c2a7e-9b3d-4c8a-a1f0-77d2c9e4b6aa')",
    "fetch('https://monitor.invalid/ping/***')",
  ],
  ['get(f"{base_url2}/hooks/T0a1b2c3/{order_id}?k=9f8e7d6c")', 'get(f"{base_url2}/hooks/***/{order_id}?k=***")'],
  ['// see https://chat.invalid/bot4815162342/send', '// see https://chat.invalid/***/send'],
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
  "await fetch('http://127.0.0.1:8080/v2/holds?limit=100');",
  "await db.query('UPDATE jobs SET lease_token = $1 WHERE id = $2', [token, id]);",
])('%s stays', (line) => {
  expect(withoutCredentials(line)).toBe(line);
});
