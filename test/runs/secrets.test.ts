import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createSecretHider } from '../../runs/secrets.ts';
import { seedOr } from '../search.ts';

const SECRET = 'hunter2-and-more';

test.each([
  `https://user:${SECRET}@bank.example/rpc`,
  `https://${SECRET}@bank.example/rpc`,
  `https://bank.example/rpc?access_token=${SECRET}&mode=test`,
  `https://bank.example/rpc?mode=test&sig=${SECRET}`,
  `stdio:API_KEY=${SECRET} ./sink`,
  `stdio:MYSQL_PWD=${SECRET} ./sink`,
  `stdio:./sink --password ${SECRET} --port 1`,
  `stdio:./sink --db-password='${SECRET}'`,
  `Authorization: Bearer ${SECRET}`,
  `{"authorization":"Basic ${SECRET}","status":401}`,
  `{"client_secret": "${SECRET}"}`,
  `sent bearer ${SECRET}, and was refused`,
  JSON.stringify(`failed:\nBearer ${SECRET}`),
  JSON.stringify(`failed:\n\txoxb-${SECRET}`),
  JSON.stringify(JSON.stringify({ password: SECRET })),
  JSON.stringify(JSON.stringify({ authorization: SECRET })),
  'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.hunter2-and-more',
])('hides the secret in %s', (text) => {
  const shown = createSecretHider('', {})(text);
  expect(shown).toContain('***');
  expect(shown).not.toContain(SECRET);
});

test('hides a password that stands alone in an answer, because the target or the environment says that it is one', () => {
  const conceal = createSecretHider('http://me:p%40ss-word@localhost/', {
    BANK_TOKEN: 'from-the-environment',
    EDITOR: 'an-editor',
  });
  const answer = { why: 'login failed for p@ss-word', seen: ['from-the-environment', 3, null, 'an-editor'] };
  expect(conceal(answer)).toEqual({ why: 'login failed for ***', seen: ['***', 3, null, 'an-editor'] });
});

test('leaves texts alone that only speak of secrets', () => {
  const texts = [
    'http://127.0.0.1:8080/rpc?mode=test',
    'stdio:node --import ./tokens.mjs sink.mjs',
    'a token that has expired is refused; the password is not shown',
    'mail to someone@bank.example',
    'stdio:PWD=/srv/repository ./sink --key ./public.json',
    'all tests pass: 5 of 5; exit code=3',
  ];
  expect(createSecretHider('', {})(texts)).toEqual(texts);
});

const base64 = (text: string): string => Buffer.from(text).toString('base64');

test.each([
  ['X-Auth-Key: abc', 'the key abc is unknown', 'the key *** is unknown'],
  ['X-Auth-Key: abc', 'abcd and fabc are words', 'abcd and fabc are words'],
  ['Authorization: Bearer t0k3n', 'refused: t0k3n.', 'refused: ***.'],
  ['Cookie: theme=dark-blue; session=s-12345', 'no session s-12345', 'no session ***'],
  ['X-Key: Signature key="k-12345",sig="s-67890"', 'bad s-67890 for k-12345', 'bad *** for ***'],
  [`Authorization: Basic ${base64('me:open sesame')}`, 'open sesame is wrong', '*** is wrong'],
  [`Authorization: Basic ${base64('me:open sesame')}`, `got ${base64('me:open sesame')}`, 'got ***'],
  ['X-Key: a/b+c=d"é', 'at ?k=a%2fb%2Bc%3Dd%22%C3%A9', 'at ?k=***'],
  ['X-Key: a/b+c=d"é', String.raw`{"k":"a\/b+c=d\"\u00e9"}`, '{"k":"***"}'],
  ['X-Key: a<b&c>d', 'a&lt;b&amp;c&#62;d', '***'],
  ['X-Key: 0123456789abcdefghijklmnop', 'cut off at 0123456789abcd…', 'cut off at ***…'],
])('hides the header %s in %s', (header, text, shown) => {
  expect(createSecretHider('', {}, [header])(text)).toBe(shown);
});

test('hides a header value in every encoding', async () => {
  const json = (text: string): string => JSON.stringify(text).slice(1, -1);
  const value = fc.string({ unit: 'grapheme-ascii', minLength: 1, maxLength: 30 }).map((text) => `Q${text}7`);
  const encode = fc.constantFrom(
    (text: string) => text,
    encodeURIComponent,
    json,
    (text: string) => json(json(text)),
  );
  await fc.assert(
    fc.property(value, encode, (secret, encoded) => {
      expect(createSecretHider('', {}, [`X-Key: ${secret}`])(`(${encoded(secret)})`)).not.toContain(encoded(secret));
    }),
    { seed: seedOr(1), numRuns: 60 },
  );
});

test.each([
  ['postgresql://app:apppass1@db/x', 'apppass1'],
  ['rediss://:pw@db', 'pw'],
  ['nats://t0ken@db', 't0ken'],
  ['postgresql://app:12/pass@db/x', '12/pass'],
  ['postgres:postgres://app:a/b#c?d@db/x', 'a/b#c?d'],
  ['postgres:postgres://app:two@ats@db/x', 'two@ats'],
  ['postgres:postgres://app:with space@db/x', 'with space'],
  ['postgres//app:apppass1@db', 'apppass1'],
  ['postgres:/app:apppass1@db', 'apppass1'],
  ['app:apppass1@db:5432', 'apppass1'],
  ['stdio:./sink --db mysql://app:xyz@db', 'xyz'],
  ['redis-cli -p 7000 -a xyz shutdown', 'xyz'],
  ['redis-server --requirepass xyz', 'xyz'],
  ['mysqladmin -u root -pxyz shutdown', 'xyz'],
  ['curl -u me:xyz http://127.0.0.1/', 'xyz'],
  [`curl -H 'X-Auth-Key: xyz' http://127.0.0.1/`, 'xyz'],
])('hides the password of %s, there and in an answer', (given, password) => {
  const conceal = createSecretHider(given, {});
  expect(conceal.command(given)).not.toContain(password);
  expect(conceal.quoted(`"${given}" is no target`)).not.toContain(password);
  expect(conceal(`no login with ${password}`)).toBe('no login with ***');
});

test('hides a login that a target quotes as Basic authentication sends it, and one of the environment', () => {
  const conceal = createSecretHider('http://me:p%40ss@localhost/', { DATABASE_URL: 'postgres://app:apppass1@db/x' });
  expect(conceal(`${base64('me:p@ss')} apppass1`)).toMatch(/^\*\*\*=* \*\*\*$/);
});

test.each([
  'postgres:postgres://postgres@127.0.0.1:5432/postgres',
  'postgresql://db:5432/x?user=app@corp',
  'http://alice@127.0.0.1:8080/rpc',
  'http://127.0.0.1:8080/@agent',
  'stdio:npx @scope/sink@1 --port 1',
])('%s has no secret, and can be run again', (target) => {
  expect(createSecretHider(target, { PGPASSWORD: 'postgres' }, ['X-Version: 1']).command(target)).toBe(target);
});

test('a secret that is one of our own words changes no verdict', () => {
  const result = { id: 'cancel', verdict: { verdict: 'failed' }, saw: 'cancel failed' };
  expect(createSecretHider('', {}, ['A: failed', 'B: cancel'])(result)).toEqual({ ...result, saw: '*** ***' });
});

test.each([
  ['STRIPE_SECRET_KEY', 'madeup'],
  ['SECRET_KEY_BASE', 'made-up-1'],
  ['STRIPE_KEY_2', 'MadeUp'],
  ['webhookSecretLive', 'correcthorsebattery'],
  ['ADYEN_HMAC', 'made/up+1='],
  ['PLAIN', 'sk_live_MADEUP44'],
  ['PLAIN', 'sk_org_live_MADEUP44'],
  ['PLAIN', 'whsec_MADEUP44'],
  ['PLAIN', '0123456789abcdef0123456789abcdef'],
  ['PLAIN', 'AQE0made/Up0made+Up0madeUp0madeUp0=='],
  ['PLAIN', '00000000-aaaa-4bbb-8ccc-000000000000'],
])('hides the value of the declared variable %s=%s', (name, value) => {
  const conceal = createSecretHider([], {}, [], [[name, value]]);
  const texts = [value, encodeURIComponent(value), base64(`${value}:`).replaceAll('=', '')];
  expect(texts.map((text) => conceal(`refused ${text}, sorry`))).toEqual(Array(3).fill('refused ***, sorry'));
});

test.each([
  ['Server=db;Uid=shop;Pwd=madeUp1;', 'madeUp1'],
  ['PWD=made-up;UID=shop', 'made-up'],
  ['Driver={SQL Server};Pwd={made;up};Uid=shop', 'made;up'],
  ['Data Source=db; User ID=shop; Password=made up', 'made up'],
  ['AccountName=shop;AccountKey=madeUp+1==;EndpointSuffix=test', 'madeUp+1=='],
  ["host=db user=shop password='made up'", 'made up'],
  ['db:6379,user=shop,password=madeup', 'madeup'],
  ['jdbc:sqlserver://db;user=shop;pwd=madeup', 'madeup'],
  ['https://db/shop?subscription-key=madeUp1', 'madeUp1'],
  ['shop:madeup@tcp(db:3306)/orders', 'madeup'],
  ['shop/madeup@db:1521/orders', 'madeup'],
  ['jdbc:oracle:thin:shop/madeup@db:1521/orders', 'madeup'],
])('hides the secret of the connection string %s, and only that', (dsn, secret) => {
  const conceal = createSecretHider([], {}, [], [['DSN', dsn]]);
  expect(conceal(`no login with ${secret}`)).toBe('no login with ***');
  expect(conceal(dsn)).not.toContain(secret);
  expect(conceal('the shop is closed')).toBe('the shop is closed');
});

test('hides each line of a secret, and a secret that is set before a command', () => {
  const conceal = createSecretHider('stdio:BANK_KEY=made-up-1 DB=mysql8 ./sink', {
    SIGNING_KEYS: 'first-made-up-key\nsecond-made-up-key',
  });
  expect(conceal('second-made-up-key, made-up-1, mysql8')).toBe('***, ***, mysql8');
});

test.each([
  ['TOKEN_URL', 'http://127.0.0.1:8080/token'],
  ['KEY_HEADER', 'Idempotency-Key'],
  ['KEY', 'random'],
  ['KEYBOARD', 'German-1'],
  ['TLS_KEY', './tls/server.pem'],
  ['VARIANT', 'refund-again-after-the-2nd-crash'],
  ['DATA', '/srv/0123456789abcdef0123456789abcdef'],
])('shows the setting %s=%s', (name, value) => {
  expect(createSecretHider([], {}, [], [[name, value]])(`with ${value}`)).toBe(`with ${value}`);
});
