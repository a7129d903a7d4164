/** States that only the observations tell. */
import { expect, test } from 'vitest';
import { stateChangesFromObservations } from '../../properties/states-in-words.ts';
import { committed, crashes, type Lines, posts, reads, restarts, traceOf } from './field-words.ts';

/** The last state of each party. */
const statesAfter = (...lines: Lines) =>
  Object.fromEntries(stateChangesFromObservations(traceOf(lines), 'log').flatMap((changes) => [...changes]));

test('follow what each party says', () => {
  expect(statesAfter(...committed, ...posts('S1'))).toEqual({ S1: 'POSTED', S2: 'PREPARED', log: 'COMMIT' });
});

test('come back after a crash', () => {
  expect(statesAfter(...committed, ...crashes('S1'))).toMatchObject({ S1: 'DOWN' });
  expect(statesAfter(...committed, ...crashes('S1'), ...restarts('S1'))).toMatchObject({ S1: 'PREPARED' });
});

test('of the log are learned from its answers if no write is shown', () => {
  expect(statesAfter(...reads('S1', 'ABORT'))).toEqual({ log: 'ABORT' });
});
