/** At which event of a step a party is in its new state. */
import { expect, test } from 'vitest';
import { stateChangesFromMachines } from '../../properties/state-changes.ts';
import { expires, type Lines, loses, posts, reads, traceOf, tries } from './field-words.ts';

/** `steps`: lines of each step, and the state of S1 after it. */
const changesOf = (...steps: readonly (readonly [lines: Lines, state: string])[]) => {
  const trace = traceOf(steps.flatMap(([lines]) => lines));
  let to = 0;
  const after = steps.map(([lines, state]) => {
    to += lines.length;
    return { to, states: new Map([['S1', state]]) };
  });
  const changes = stateChangesFromMachines(trace, after, ({ party }) => party);
  return changes.flatMap((each, place) => [...each.values()].map((state) => `${trace[place]?.type}: ${state}`));
};

test('a party changes with the first thing that it does once it knows all', () => {
  const asks: Lines = [...expires('S1'), ...reads('S1', 'EMPTY'), ...tries('S1', 'ABORT')];
  expect(asks.map(([, { type }]) => type)).toEqual(['timer.fired', 'log.invoked', 'log.answered', 'log.invoked']);
  expect(changesOf([asks, 'writing'])).toEqual(['log.invoked: writing']);
  expect(changesOf([[...loses('S1', 'ABORT', 'COMMIT'), ...posts('S1')], 'done'])).toEqual(['posted: done']);
});

test('a party that only learns something changes with that', () => {
  expect(changesOf([expires('S1'), 'late'])).toEqual(['timer.fired: late']);
});

test('a state that stays is said once', () => {
  expect(changesOf([posts('S1'), 'done'], [posts('S1'), 'done'])).toEqual(['posted: done']);
});

test('a change in a step that shows nothing is seen at the next event', () => {
  expect(changesOf([[], 'ready'], [posts('S2'), 'ready'])).toEqual(['posted: ready']);
});
