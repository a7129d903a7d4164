/** Which webhooks tell a program the outcome of a call whose response was lost. No process is started. */
import { expect, test } from 'vitest';
import { readSpec } from '../../../conformance/harness/effects-file/reader/read.ts';
import { BLANK_CALL, type CallEvent, PROGRAM } from '../../../conformance/harness/events/events.ts';
import type { Account } from '../../../extras/effects/check/accounts.ts';
import { nearMissWarningsFor } from '../../../extras/effects/check/luck.ts';
import { orThrow } from '../../../runs/input-error.ts';
import { reported } from './promises/files.ts';
import { historyOf } from './written-history.ts';

const spec = orThrow('credit', readSpec(reported('credit')));

const callOf = (verb: CallEvent['verb'], outcome: CallEvent['outcome']): CallEvent => ({
  ...BLANK_CALL,
  ...{ from: PROGRAM, to: 'bank', label: String(verb), subject: 'o', incarnation: 1 },
  ...{ effect: 'charge', key: 'k', verb, outcome },
});
const LOST_CHARGE = [callOf('do', 'unknown')];
const LOST_COMMIT = [callOf('prepare', 'ok'), callOf('commit', 'unknown')];

const WEBHOOK: CallEvent = {
  ...BLANK_CALL,
  ...{ from: 'bank', to: PROGRAM, label: 'webhook', subject: 'o', incarnation: 1, outcome: 'ok' },
  news: { effect: 'charge', isOfHold: false },
};
const OF_HOLD = { news: { effect: 'charge', isOfHold: true } };

/** The warnings for a program that reports success after these calls and webhooks. */
function warningsAfter(calls: readonly CallEvent[], webhooks: readonly CallEvent[]): readonly string[] {
  const history = { ...historyOf(spec, 'top-up ok'), events: [...calls, ...webhooks] };
  const account = { order: history.orders[0], effect: spec.effects[0], events: calls, expected: 'stands' };
  return nearMissWarningsFor(account as unknown as Account, spec, history).map(({ text }) => text);
}

test.each<[string, readonly CallEvent[], Partial<CallEvent>]>([
  ['a charge', LOST_CHARGE, {}],
  ['a commit', LOST_COMMIT, {}],
  ['a prepare', [callOf('prepare', 'unknown')], OF_HOLD],
])('an acknowledged webhook tells the outcome of %s', (_, calls, webhook) => {
  expect(warningsAfter(calls, [])).toEqual([expect.stringContaining('SAGA-UNKNOWN')]);
  expect(warningsAfter(calls, [{ ...WEBHOOK, ...webhook }])).toEqual([]);
});

test.each<[string, readonly CallEvent[], Partial<CallEvent>]>([
  ['is not acknowledged', LOST_CHARGE, { outcome: 'refused' }],
  ['is about another order', LOST_CHARGE, { subject: 'other' }],
  ['is about another effect', LOST_CHARGE, { news: { effect: 'fee', isOfHold: false } }],
  ['announces the hold after the commit was lost', LOST_COMMIT, OF_HOLD],
])('the outcome stays unknown if the webhook %s', (_, calls, webhook) => {
  expect(warningsAfter(calls, [{ ...WEBHOOK, ...webhook }])).toEqual([expect.stringContaining('SAGA-UNKNOWN')]);
});

test('a lost repeat of a call that has succeeded leaves nothing unknown, unless it has another key', () => {
  const succeeded = callOf('do', 'ok');
  expect(warningsAfter([succeeded, callOf('do', 'unknown')], [])).toEqual([]);
  expect(warningsAfter([succeeded, { ...callOf('do', 'unknown'), key: 'other' }], [])).toContainEqual(
    expect.stringContaining('SAGA-UNKNOWN'),
  );
});
