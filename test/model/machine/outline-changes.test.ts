import { expect, test } from 'vitest';
import { type AnyStateMachine, createMachine } from 'xstate';
import { wholeOutline } from '../../../model/machine/outline.ts';
import { outlineChanges } from '../../../model/machine/outline-changes.ts';
import { messages } from '../../../model/system/messages.ts';

const EARLY = { guard: 'early', target: 'posted' };
const LATE = { guard: 'late', target: 'released' };
const chartWith = (on: object): AnyStateMachine =>
  createMachine({ initial: 'waiting', states: { waiting: { on }, posted: {}, released: {} } } as never);
const BEFORE = chartWith({ TICK: [EARLY, LATE] });

const changesOf = (machine: AnyStateMachine) =>
  outlineChanges({ child: wholeOutline(BEFORE) }, { child: wholeOutline(machine, BEFORE) });

test.each<[string, object, readonly object[]]>([
  ['nothing', { TICK: [EARLY, LATE] }, []],
  ['a new handler', { TICK: [EARLY, LATE], STOP: 'released' }, [{ change: 'added', trigger: 'STOP', to: 'released' }]],
  ['a missing branch', { TICK: [LATE] }, [{ change: 'removed', guard: 'early', to: 'posted' }]],
  [
    'another target',
    { TICK: [EARLY, { ...LATE, target: 'posted' }] },
    [{ change: 'redirected', formerTo: 'released', to: 'posted' }],
  ],
  [
    'another action',
    { TICK: [EARLY, { ...LATE, actions: 'alert' }] },
    [{ change: 'changed', formerActions: '', actions: 'alert' }],
  ],
  ['a fallback', { TICK: [EARLY, LATE, { target: 'posted' }] }, [{ guard: 'no other branch applies' }]],
  ['a branch that overrides the others', { TICK: [{ target: 'posted' }, EARLY, LATE] }, [{ guard: '' }]],
  ['another order', { TICK: [LATE, EARLY] }, [{ change: 'reordered' }, { change: 'reordered' }]],
])('%s', (_, handlers, expected) => {
  expect(changesOf(chartWith(handlers))).toMatchObject(expected);
});

test('a named guard with another implementation is a change, although the chart is the same', () => {
  expect(changesOf(BEFORE.provide({ guards: { late: () => true } }))).toMatchObject([
    { change: 'added', guard: 'late (true)' },
    { change: 'removed', guard: 'late' },
  ]);
});

test('a message of a role is shown by its type and its addressee', () => {
  const { send, reply } = messages<{ register: { type: 'OFFER' } | { type: 'HOLDS' } }>();
  const actions = [send('register', 'OFFER'), reply('HOLDS')];
  expect(changesOf(chartWith({ TICK: [EARLY, LATE], READ: { actions } }))).toMatchObject([
    { change: 'added', actions: 'send OFFER to register, send HOLDS' },
  ]);
});
