/** No argument of a function that authors call is dropped without a word. */
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import * as authoring from '../../../model/authoring.ts';
import { changedChart } from '../../../model/composite/own-charts.ts';
import { watchingAmbient } from '../../../model/machine/ambient.ts';
import { remarksIn } from '../../../model/machine/surplus.ts';

type Untyped = (...given: unknown[]) => unknown;
const { outputs, messages, PARTS: _parts, ...functions } = authoring;
const { eventKey: _, OUTPUT_ACTIONS: __, ...actions } = outputs;
const tell = outputs.tell as Untyped;
const holds = (): boolean => true;

test.each([functions, actions, messages()].flatMap(Object.entries))('%s refuses a further message', (_name, make) => {
  expect(() => make(holds, holds, 'a rule', { type: 'MORE' }, { type: 'MORE' })).toThrow(/takes|deadline/);
});

test('data that nothing reads gets a warning, and is refused if a guard reads it or a step makes it', () => {
  const action = tell('ASK', { epoch: 2 });
  expect(action).toEqual(tell('ASK'));
  expect(remarksIn([action])).toEqual({ warnings: [expect.stringMatching(/^tell\(\) in line \d+ takes 1 argument/)] });
  expect(remarksIn([action, { guard: (event: { epoch: number }) => event.epoch > 1 }]).refusal).toContain('"epoch"');
  expect(() => watchingAmbient(() => tell('ASK', { epoch: 2 }))).toThrow('has no effect');
});

test('the index and the list that `map` adds are no surplus', () => {
  expect(remarksIn([['a', 'b'].map(authoring.send), ['a'].map(authoring.some)])).toEqual({ warnings: [] });
});

const GIVEN = { role: 'child', machine: createMachine({ initial: 'a', states: { a: {} } }), alphabet: [] };
const changed = (change: Parameters<typeof changedChart>[1]) => changedChart('child', change, GIVEN, {});
const tagging = (tag: string) => (_states: unknown, chart: { tags: string[] }) => void chart.tags.push(tag);

test('of two alternative redraws only the returned one counts, and two functions in one redraw both do', () => {
  const { role, notes } = changed(({ redraw }) => [redraw(tagging('x')), redraw(tagging('y'))][1]);
  expect([role.machine.root.tags, notes]).toEqual([['y'], [expect.stringContaining('its change has no effect')]]);
  expect(changed(({ redraw }) => (redraw as Untyped)(tagging('x'), tagging('y'))).role.machine.root.tags).toEqual([
    'x',
    'y',
  ]);
});

test('a redraw whose change would be lost is refused', () => {
  const forgetful = () =>
    changed(({ redraw, machine }) => {
      redraw(tagging('x'));
      return machine;
    });
  expect(forgetful).toThrow('would be lost');
  expect(() => changed(({ redraw }) => redraw((states) => ({ ...states, b: {} })))).toThrow('returns a new object');
});
