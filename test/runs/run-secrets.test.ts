import { expect, onTestFinished, test, vi } from 'vitest';
import { secretHiderForRun } from '../../runs/run-secrets.ts';

const SECRET = 'Planted4f9a';
const ledger = (run: string) => ({ ledger: { open: { run } } });

test.each([
  { env: { BANK_TOKEN: SECRET } },
  { services: { form: { env: { BANK_TOKEN: SECRET } } } },
  { services: { cache: { kind: 'redis', password: SECRET } } },
  { serve: { headers: { 'X-Api-Key': SECRET } } },
  { sinks: { bank: { probe: `probe --token ${SECRET}` } } },
  { always: { balanced: { run: `mysql -p${SECRET}` } } },
  { env: { MERCHANT: SECRET }, ...ledger('curl -u "$MERCHANT:" localhost') },
  ledger('curl -u me:$INHERITED localhost'),
  ledger(`curl -sf -u ${SECRET}: localhost`),
  ledger(`curl -sf localhost \\\n  -u ${SECRET}:`),
  ledger(`curl 'localhost/?a=1&b=2' -u me:${SECRET}`),
  ledger(`curl -H "Content-Type: text/plain; charset=utf-8" -b sid=${SECRET} localhost`),
  ledger(`mysql -e 'SELECT 1;' -p${SECRET}`),
  ledger(`redis-cli -h cache \\\n  -a ${SECRET} ping`),
  ledger(`curl -sfu '${SECRET}:' localhost`),
  ledger(`curl -u${SECRET}:X localhost`),
  ledger(`curl --proxy-user me:${SECRET} localhost`),
  ledger(`curl --oauth2-bearer ${SECRET} localhost`),
  ledger(`curl http://${SECRET}:@localhost`),
  ledger(`curl -b sid=${SECRET} localhost`),
  ledger(`curl --cookie "theme=dark; sid=${SECRET}" localhost`),
  ledger(`http localhost Cookie:sid=${SECRET}`),
  ledger(`http -a ${SECRET}: localhost`),
])('the secret of %j is hidden, also where it stands alone', (described) => {
  vi.stubEnv('INHERITED', SECRET);
  onTestFinished(() => void vi.unstubAllEnvs());
  const conceal = secretHiderForRun({ described });
  expect(conceal(`${SECRET} was refused`)).toBe('*** was refused');
  expect(JSON.stringify(conceal(described))).not.toContain(SECRET);
});

test('a plain user, a cookie jar, a setting and the data of a request stay', () => {
  const run = 'curl -u alice:wonderland -b cookies.txt localhost';
  const conceal = secretHiderForRun({ described: { run, env: { MODE: 'strict' }, body: { password: 'wrong' } } });
  expect(conceal(`${run} is strict and wrong`)).toBe('curl -u alice:*** -b cookies.txt localhost is strict and wrong');
});

test('the option of a later command is no login of curl', () => {
  const run = "curl 'localhost/?a=1&b=2' && docker run -u 1000:1000 ledger";
  expect(secretHiderForRun({ described: { run } })(run)).toBe(run);
});
