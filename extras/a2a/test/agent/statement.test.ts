/** A statement counts only if all of section 7 of the extension's page holds. */
import { expect, test } from 'vitest';
import { readStatement } from '../../../../extras/a2a/agent/statement.ts';
import { keyNamed } from '../../../../extras/a2a/delegator/signing.ts';
import type { ExtensionParams } from '../../../../model/delegation/extension.ts';
import { signedStatement } from './signed-statement.ts';

const KEY = keyNamed('one');
const SUBJECT = { organization: 'https://supplier.example', taskId: 'task-81', key: 'k'.repeat(22) };
const CARD: ExtensionParams = {
  organization: SUBJECT.organization,
  manifest: 'https://agent.supplier.example/manifest.json',
  serial: 1,
  keys: [KEY.published],
};
const STATEMENT = {
  type: 'compensated',
  ...SUBJECT,
  quiesced: true,
  issuedAt: '2026-12-21T10:15:04Z',
  effects: [{ reference: 'PO-4711', outcome: 'reversed' }],
};
const read = (jws: string, card = CARD) => readStatement(jws, card, SUBJECT);
const why = (jws: string, card = CARD) => {
  const result = read(jws, card);
  return result.counts ? 'it counts' : result.why;
};
const signed = (changes: object) => signedStatement({ ...STATEMENT, ...changes }, KEY);

test('a right statement counts', () => {
  expect(read(signed({}))).toMatchObject({ counts: true, statement: STATEMENT });
});

test.each([
  ['no JWS', 'a.b', /no compact JWS/],
  ['a key that the card does not list', signedStatement(STATEMENT, keyNamed('two')), /key two/],
  ['the signature of another key', signedStatement(STATEMENT, keyNamed('two'), 'one'), /not that of one/],
  ['another organization', signed({ organization: 'https://other.example' }), /organization https:\/\/other/],
  ['another task', signed({ taskId: 'task-82' }), /taskId task-82/],
  ['another key', signed({ key: 'l'.repeat(22) }), /key lll/],
  ['calls under way', signed({ quiesced: false }), /quiesced/],
  ['a member that nobody knows', signed({ more: 1 }), /more/],
  ['an effect twice', signed({ effects: [...STATEMENT.effects, ...STATEMENT.effects] }), /lists PO-4711 twice/],
  ['an effect that stands, in a receipt', signed({ effects: [{ reference: '1', outcome: 'standing' }] }), /outcome/],
])('one with %s does not', (_, jws, words) => {
  expect(why(jws)).toMatch(words);
});

test('one whose text is not that of RFC 8785, or whose key was revoked, does not', () => {
  const [head = '', body = '', signature = ''] = signed({}).split('.');
  const spaced = Buffer.from(`${Buffer.from(body, 'base64url').toString()} `).toString('base64url');
  expect(why(`${head}.${spaced}.${signature}`)).toMatch(/signature/);
  expect(why(signed({}), { ...CARD, revoked: ['one'] })).toMatch(/revoked/);
});
