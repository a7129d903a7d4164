import { expect, test } from 'vitest';
import { concealing } from '../../runs/secrets.ts';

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
  'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.hunter2-and-more',
])('hides the secret in %s', (text) => {
  const shown = concealing('', {})(text);
  expect(shown).toContain('***');
  expect(shown).not.toContain(SECRET);
});

test('hides a password that stands alone in an answer, because the target or the environment says that it is one', () => {
  const conceal = concealing('http://me:p%40ss-word@localhost/', {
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
  expect(concealing('', {})(texts)).toEqual(texts);
});
