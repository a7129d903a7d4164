/** The advice for an effect that is left does not depend on whether the reply or the kill came first. */
import { expect, test } from 'vitest';
import { harmIn } from '../../../conformance/roles/effects/verdict/diagnosis.ts';
import type { CallEvent, Change } from '../../../conformance/roles/effects/verdict/events.ts';

const held: Change = { effect: 'auth', subject: 'order-1', id: 'auth_1', to: 'held' };
const call = (more: Pick<CallEvent, 'life' | 'heard' | 'changes'>): CallEvent => ({
  type: 'call',
  from: 'program',
  to: 'bank',
  label: 'POST /auths',
  effect: 'auth',
  verb: 'prepare',
  subject: 'order-1',
  key: 'k',
  fault: null,
  isReplay: more.changes.length === 0,
  reply: '',
  ...more,
});

test.each(['ok', 'unknown'] as const)('a first try that was %s, then an unclear repeat after a restart', (heard) => {
  const events = [call({ life: 1, heard, changes: [held] }), call({ life: 2, heard: 'unknown', changes: [] })];
  const harm = harmIn({ effect: 'auth', changes: [held], claim: 'gone' }, { events, hasKeys: true, said: 'it failed' });
  expect(harm?.cause).toBe('a call that had taken effect got no clear answer, and was taken for a failure');
});
