/** What the checker says of refusals and of unclear responses. No process is started. */
import { describe, expect, test } from 'vitest';
import { readSpec } from '../../../conformance/harness/effects-file/reader/read.ts';
import { BLANK_CALL, type CallEvent, type EffectState } from '../../../conformance/harness/events/events.ts';
import { check } from '../../../extras/effects/check/check.ts';
import { orThrow } from '../../../runs/input-error.ts';
import { historyOf } from './written-history.ts';

const ACTIONS = {
  pay: { holds: 'payment' },
  complete: { makes: 'payment', after: 'pay' },
  cancel: { undoes: 'payment', after: 'pay' },
  refund: { undoes: 'payment', after: 'complete' },
  change: { leaves: 'payment', after: 'pay' },
};

function shopWith(names: string) {
  const actions = Object.entries(ACTIONS)
    .filter(([name]) => names.includes(name))
    .map(([name, action]) => [name, { call: `POST /${name}/{order}`, ...action }]);
  const routes = { prepare: 'POST /holds', commit: 'POST /holds/:id/capture', abort: 'POST /holds/:id/void' };
  const file = {
    format: 'composite-finality/effects',
    version: 3,
    services: { shop: { run: 'shop', port: 'env:PORT' }, bank: { env: 'BANK_URL' } },
    effects: { payment: { at: 'bank', ...routes } },
    actions: Object.fromEntries(actions),
  };
  return orThrow('the shop', readSpec(file));
}

const HOLD_LEFT = 'doubtful-violation:SAGA-LEAK.payment';
const NOTE = 'refused-after-other-action';

test.each<[string, string, readonly EffectState[], readonly string[]]>([
  ['pay complete', 'pay ok, complete refused', ['held'], [HOLD_LEFT]],
  ['pay complete refund', 'pay ok, complete refused', ['held'], [HOLD_LEFT]],
  ['pay complete cancel', 'pay ok, complete refused, cancel refused', ['held'], [HOLD_LEFT]],
  ['pay complete', 'pay ok, complete refused', ['held', 'gone'], []],
  ['pay complete cancel', 'pay ok, complete refused', ['held'], []],
  ['pay complete', 'pay ok + complete refused', ['held'], []],
  ['pay complete cancel change', 'pay ok, change ok, complete refused', ['held'], [`${NOTE}:complete`]],
  [
    'pay complete refund change',
    'pay ok, change ok, complete ok, refund refused',
    ['held', 'stands'],
    [`${NOTE}:refund`],
  ],
  ['pay complete cancel', 'pay ok, cancel ok, complete refused', ['held', 'gone'], []],
  ['pay complete cancel', 'pay ok, complete ok, cancel refused', ['held', 'stands'], []],
])('with the actions %s, after "%s", a payment that was %s gives %j', (names, actions, payment, ids) => {
  const spec = shopWith(names);
  const { violations, warnings } = check(spec, historyOf(spec, actions, { payment }));
  expect([violations, warnings.map(({ id }) => id)]).toEqual([[], ids]);
});

describe('no-outcome', () => {
  const spec = shopWith('pay');
  const call = { ...BLANK_CALL, label: 'a call', subject: 'o', verb: 'do', incarnation: 1 } as const;
  const request = { ...call, from: 'client', to: 'program', effect: 'pay' };
  const EVENTS: Record<string, CallEvent> = {
    unclear: request,
    refused: { ...request, outcome: 'refused' },
    fault: { ...call, from: 'program', to: 'bank', fault: 'deaf' },
    'long fault': { ...call, from: 'program', to: 'bank', fault: 'deaf', endedAt: 9 },
  };

  test.each<[string, readonly EffectState[], boolean]>([
    ['unclear, fault, unclear', [], true],
    ['unclear, fault, refused', ['held'], true],
    ['unclear, fault, refused', [], false],
    ['unclear, fault', [], false],
    ['unclear, fault, unclear, fault', [], false],
    ['unclear, long fault, unclear', [], false],
  ])('after "%s", with a payment that is %j: %s', (words, payment, isWarned) => {
    const written = historyOf(spec, 'pay unknown', { payment });
    const tries = words.split(', ').flatMap((word, at) => (EVENTS[word] ? { ...EVENTS[word], at } : []));
    const { warnings } = check(spec, { ...written, events: [...tries, ...written.events.slice(1)] });
    expect(warnings.some(({ id }) => id === 'no-outcome:pay')).toBe(isWarned);
  });
});
