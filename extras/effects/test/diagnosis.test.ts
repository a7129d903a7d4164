/** Each history of calls gets the reason that it shows, or none if no single answer explains it. The tests with real programs cover the other reasons. */
import { expect, test } from 'vitest';
import { type CallEvent, changesIn, type EffectState, type Event } from '../../../conformance/harness/events/events.ts';
import { whyCountIsWrong } from '../../../extras/effects/advice/diagnosis.ts';
import { Evidence, type EvidenceContext } from '../../../extras/effects/advice/evidence.ts';
import type { Expected } from '../../../extras/effects/check/expectations.ts';
import { violatesSagaRule } from '../../../extras/effects/check/monitors.ts';

type More = Partial<CallEvent>;

const call = (verb: CallEvent['verb'], ...more: readonly More[]): CallEvent =>
  Object.assign(
    { type: 'call', from: 'program', to: 'bank', label: `POST /${verb}`, effect: 'pay', verb, subject: 'o', key: verb },
    { incarnation: 1, fault: null, changes: [], isReplay: false, outcome: 'ok', reply: 'answered 200' },
    ...more,
  );
const makes = (to: EffectState, id = 'a'): More => ({ changes: [{ effect: 'pay', subject: 'o', id, to }] });
const request = (verb: CallEvent['verb'], ...more: readonly More[]) =>
  call(verb, { from: 'client', to: 'program', effect: 'own' }, ...more);
const seat = (verb: CallEvent['verb'], ...more: readonly More[]) =>
  call(verb, { effect: 'seat', label: 'POST /seats' }, ...more);

const [FIRST, SECOND, HELD] = [makes('stands'), makes('stands', 'b'), makes('held')];
const LOST: More = { fault: 'reply-lost', outcome: 'unknown', reply: '' };
const DECLINED: More = { fault: 'refused', failure: 'declined', outcome: 'refused', reply: 'answered 402' };
const away = (failure: CallEvent['failure']): More => ({ failure, outcome: 'refused', reply: 'answered 4xx' });
const RESTART: Event = { type: 'note', kind: 'restart', party: 'program', text: 'is started again' };
const KILL: Event = { ...RESTART, kind: 'crash' };
const LATE = call('do', LOST, { fault: 'late' });
const ARRIVES: Event = { type: 'late', call: LATE, changes: FIRST.changes ?? [] };

const NO_KEYS = { service: { name: 'bank' } };
const served = (fault: NonNullable<EvidenceContext['client']>['fault']) => ({ client: { fault } });

function harmOf(expected: Expected, all: readonly Event[], more: Partial<EvidenceContext> = {}) {
  const events = all.filter((event) => event.type === 'late' || (event.type === 'call' && event.effect === 'pay'));
  const context = { events, all, order: 'o', service: { name: 'bank', key: 'header:Key' }, said: 'it failed', ...more };
  const account = { changes: all.flatMap(changesIn), expected };
  const rule = (['SAGA-DOUBLE', 'SAGA-PHANTOM', 'SAGA-SUCCESS', 'SAGA-LEAK'] as const).find((each) =>
    violatesSagaRule(each, account),
  );
  return rule && whyCountIsWrong(rule, account, new Evidence(context));
}

type History = readonly [code: string, expected: Expected, events: readonly Event[], more?: Partial<EvidenceContext>];

const HISTORIES: readonly History[] = [
  [
    'twice/no-fault-unclear',
    'open',
    [request('do', { outcome: 'unknown' }), call('do', FIRST), request('do'), call('do', SECOND)],
  ],
  ['twice/key-dropped', 'open', [call('do', FIRST, LOST), call('do', SECOND, { key: null })]],
  ['twice/same-key', 'open', [call('do', FIRST, LOST), call('do', SECOND)]],
  [
    'twice/confirmed-no-keys',
    'open',
    [call('do', FIRST), KILL, RESTART, call('do', SECOND, { incarnation: 2 })],
    NO_KEYS,
  ],
  ['twice/lookup-failed', 'open', [call('do', FIRST, LOST), call('list', LOST), call('do', SECOND)], NO_KEYS],
  ['twice/lookup-unused', 'open', [call('do', FIRST, LOST), call('list'), call('do', SECOND)], NO_KEYS],
  /** The server has sent it again at its start, before the client's repeat. */
  [
    'twice/new-key',
    'open',
    [request('do'), call('do', FIRST), KILL, RESTART, call('do', SECOND, { key: '2' })],
    served('restart'),
  ],
  [
    'twice/new-key',
    'gone',
    [call('do', FIRST, LOST), call('do', SECOND, { key: '2' }), call('undo', makes('gone', 'b'))],
  ],
  ['key/shared-by-steps', 'gone', [call('do', FIRST), call('undo', { key: 'do' }, away('key_reused'))]],
  ['key/shared-by-orders', 'stands', [call('do', { subject: 'other', effect: 'pay' }), call('do', { isReplay: true })]],
  ['key/payload-changed', 'gone', [call('do', FIRST, LOST), call('do', away('key_reused'))]],
  ['unexplained', 'gone', [call('do', FIRST), call('undo', makes('gone'), LOST), RESTART, call('do', SECOND)]],
  ['unexplained', 'gone', [call('prepare', HELD), call('commit', LOST)]],
  ['unexplained', 'gone', [LATE, call('undo', away('not_found')), ARRIVES]],
  ['unexplained', 'gone', [LATE, call('list'), ARRIVES]],
  ['left/undo-not-found', 'gone', [call('do', FIRST), call('undo', away('not_found'))]],
  ['unexplained', 'gone', [call('prepare', HELD), call('commit', FIRST, LOST), call('abort', away('wrong_state'))]],
  ['unexplained', 'gone', [call('prepare', HELD), call('commit', FIRST), call('abort', away('wrong_state'))]],
  ['unexplained', 'gone', [call('do', FIRST, LOST), call('list')]],
  ['unexplained', 'gone', [call('do', FIRST, LOST), RESTART]],
  ['unexplained', 'gone', [call('prepare', HELD), RESTART, call('prepare', LOST)]],
  ['left/unclear', 'gone', [call('prepare', HELD, LOST), RESTART, call('prepare', LOST)]],
  ['unexplained', 'gone', [request('do'), call('do', FIRST), request('undo')], served(null)],
  ['unexplained', 'gone', [call('do', FIRST), RESTART, seat('do', DECLINED)]],
  ['unexplained', 'gone', [call('do', FIRST), seat('undo', LOST)]],
  ['unexplained', 'gone', [call('do', FIRST), seat('do', LOST)]],
  ['unexplained', 'gone', [call('do', FIRST), RESTART]],
  [
    'missing/stored-success',
    'stands',
    [call('do', FIRST), call('undo', makes('gone')), call('do', { isReplay: true })],
  ],
  ['unexplained', 'stands', [seat('do')]],
  ['unexplained', 'stands', [seat('do', LOST), RESTART]],
  ['unexplained', 'stands', [seat('do', DECLINED)]],
];

test.each(HISTORIES.map((each) => [each[0], each] as const))('%s', (code, [, claim, events, more]) => {
  const harm = harmOf(claim, events, more);
  expect(harm?.reason.code).toBe(code);
  expect(`${harm?.cause} ${harm?.fix}`).not.toMatch(/undefined|\{\w+\}/);
});

test('a call to a service without keys is never to be sent again blindly', () => {
  expect(harmOf('stands', [call('do', LOST), RESTART], NO_KEYS)?.reason.facts.resume).toBe('look it up');
});

test('a retry that the provider has recognized is not blamed for a later double', () => {
  const events = [call('do', FIRST, LOST), call('do', { isReplay: true }), call('do', SECOND, { key: 'new' })];
  expect(harmOf('open', events)?.reason.facts.when).toBe('it had been confirmed, and POST /do was sent again');
});
