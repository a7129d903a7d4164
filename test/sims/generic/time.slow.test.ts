/** Systems with `time`: exact thresholds, deadlines, and where time cannot go on. */

import { describe, expect, test } from 'vitest';
import { createMachine } from 'xstate';
import { fischer } from '../../../examples/systems/fischer.ts';
import * as abort from '../../../examples/systems/time-bounds/abort.ts';
import * as close from '../../../examples/systems/time-bounds/close.ts';
import * as hold from '../../../examples/systems/time-bounds/hold.ts';
import { timedLease } from '../../../examples/systems/timed-lease.ts';
import { always, eventually, leadsTo } from '../../../runs/authoring.ts';
import { replayGenericWalk } from '../../../sims/generic/replayed-walk.ts';
import type { SavedPath } from '../../../sims/model-checker/explorer/saved-path.ts';
import { isIn, send, simulated, systemOf, verdictsOf, verified } from './fixture.ts';

describe.each<readonly [string, object, object, number]>([
  ["Fischer's protocol", fischer(2, 10, 21), fischer(2, 10, 20), 40],
  ['a lease with drift', timedLease(1_001), timedLease(1_000), 990],
  ...Object.entries({ abort, hold, close }).map(
    ([name, { bounded, TIGHT }]) =>
      [`the bound on ${name}`, bounded(TIGHT), bounded(TIGHT - 1), TIGHT + (name === 'hold' ? 200 : 0)] as const,
  ),
])('%s', (_, right, wrong, ms) => {
  test('holds at its threshold, in the search and in seeded runs', () => {
    expect(new Set(Object.values(verdictsOf(right)))).toEqual(new Set(['held']));
    expect(simulated(right, 60)).toEqual([]);
  });

  test('fails a millisecond below it, with a time at each step, and that replays', () => {
    const { result, files: walks } = verified(wrong);
    const steps =
      result.failures[0]?.timeline?.events.map(({ text }) => Number(/\[([\d.]+) ms]$/.exec(text)?.[1])) ?? [];
    expect([steps.every((time, index) => time >= (steps[index - 1] ?? 0)), steps.at(-1)]).toEqual([true, ms]);
    const replays = walks.flatMap((walk) =>
      [wrong, right].map((each) => replayGenericWalk(systemOf(each), walk as SavedPath).result.verdict),
    );
    expect(replays).toEqual(['STILL FAILS', 'FIXED']);
  });
});

test.each(Object.entries({ abort, hold, close }))(
  'the bound on %s fails as the draft prints it',
  (_, { bounded, PRINTED }) => {
    expect(Object.values(verdictsOf(bounded(PRINTED)))).toEqual(['violated']);
  },
);

test('seeded runs find a short wait and a missed deadline', () => {
  expect([simulated(fischer(2, 10, 8), 60), simulated(abort.bounded(abort.PRINTED))]).toEqual([
    ['exclusive'],
    ['aborts'],
  ]);
});

test('the scale of all times adds no states', () => {
  expect(verified(fischer(3, 10_000, 21_000)).result.states).toBe(verified(fischer(3, 10, 21)).result.states);
});

const job = {
  machine: createMachine({ initial: 'working', states: { working: { after: { 500: 'done' } }, done: {} } }),
};
const ticking = (ms: number, entry: never[] = []) => ({
  machine: createMachine({
    initial: 'on',
    states: { on: { entry, after: { [ms]: { target: 'on', reenter: true } } } },
  }),
});

test('a cycle in which no time passes is no counterexample', () => {
  const echo = (to: string) => ({
    machine: createMachine({ entry: send(to, 'PING'), on: { PING: { actions: send(to, 'PING') } } }),
  });
  const system = {
    roles: { job, a: echo('b'), b: echo('a') },
    time: { latency: 200 },
    properties: { ends: eventually(isIn('job', 'done')) },
  };
  expect(verdictsOf(system)).toEqual({ ends: 'held' });
});

test('a timer that heartbeats start anew never fires, unless they are too slow', () => {
  const watcher = createMachine({
    initial: 'calm',
    states: { calm: { after: { 150: 'alarmed' }, on: { BEAT: { target: 'calm', reenter: true } } }, alarmed: {} },
  });
  const every = (ms: number) => ({
    roles: { heart: ticking(ms, [send('watcher', 'BEAT')]), watcher: { machine: watcher } },
    time: { latency: 10 },
    properties: { alarms: eventually(isIn('watcher', 'alarmed')) },
  });
  expect([verdictsOf(every(150)), verdictsOf(every(151))]).toEqual([{ alarms: 'violated' }, { alarms: 'held' }]);
});

describe('where time cannot go on, nothing passes', () => {
  const system = (roles: object, more = {}) => ({
    roles: { job, ...roles },
    time: { latency: 250 },
    properties: { works: always(isIn('job', 'working')) },
    ...more,
  });
  const flood = (guard: () => boolean) => ({
    heart: ticking(100, [send('ear', 'BEAT')]),
    ear: { machine: createMachine({ on: { BEAT: { guard } } }), unhandled: 'wait' },
  });

  test('for a timer of no length', () => {
    expect(verified(system({ loop: ticking(0) })).result).toMatchObject({
      bounded: expect.stringContaining('in no time'),
      properties: [{ verdict: 'not judged' }],
    });
  });

  test('for lack of room; a capacity that was not chosen grows', () => {
    expect(
      verified(
        system(
          flood(() => false),
          { network: { capacity: 2 } },
        ),
      ).result.bounded,
    ).toContain('waits for room');
    expect(verdictsOf(system(flood(() => false)))).toEqual({ works: 'violated' });
    expect(
      verified(
        system(
          flood(() => true),
          { properties: { any: always(() => true) } },
        ),
      ).result.bounded,
    ).toBeNull();
  });
});

test('a deadline needs `time`, and a name that is known', () => {
  expect(() =>
    systemOf({ roles: { job }, properties: { ends: eventually(isIn('job', 'done'), { within: 500 }) } }),
  ).toThrow('needs a system with `time');
  expect(() => leadsTo(Boolean, Boolean, 'a rule', { withIn: 5 } as never)).toThrow('{ within: 1200 }');
});
