import { expect, test } from 'vitest';
import type { Observation } from '../../../../model/observation.ts';
import { stuckChildrenText } from '../../../../runs/authors/comparison/stuck-children.ts';

const of = (child: string, ...events: object[]) => events.map((event) => ({ child, ...event }) as Observation);
const RESERVED = { type: 'reserved' };
const PREPARED = { type: 'prepared' };
const END = { states: { pay: 'ENDED', book: 'PREPARED.waiting' }, hasNoTimers: true };

test.each([
  ['is too late', [{ type: 'rejected', code: 'LATE_PREPARE', handleUsable: false }]],
  ['cannot reach the log', [{ type: 'prepare.failed', reason: 'LOG_UNREACHABLE' }]],
  ['crashes before its promise', [{ type: 'crashed' }]],
  ['has nothing to post', [{ ...PREPARED, readOnly: true }]],
  ['releases', [PREPARED, { type: 'released' }, { type: 'dropped' }]],
  ['posts', [PREPARED, { type: 'posted' }]],
])('a child that reserves and then %s is not called stuck', (_name, events) => {
  expect(stuckChildrenText([...of('pay', RESERVED, ...events), ...of('book', RESERVED, PREPARED)], END)).toBe(
    'book is stuck in the state PREPARED.waiting with its reservation, and no timer is left',
  );
});

test('without an open promise, the state of each child is given', () => {
  expect(stuckChildrenText(of('pay', RESERVED), END)).toBe('pay ends in the state ENDED, and no timer is left');
});
