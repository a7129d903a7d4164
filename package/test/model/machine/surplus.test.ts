/** No argument of a function that authors call is dropped without a word. */
import { expect, test } from 'vitest';
import { createMachine } from 'xstate';
import * as ofProtocols from '../../../../extras/own-models/protocol/model/definition.ts';
import { runChartEdit } from '../../../../model/composite/edited-charts.ts';
import { watchingClockAndRandom } from '../../../../model/machine/ambient.ts';
import { warningsIn } from '../../../../model/machine/surplus.ts';
import * as ofCore from '../../../../runs/authoring.ts';

type Untyped = (...given: unknown[]) => unknown;
const authoring = { ...ofCore, ...ofProtocols };
const { outputs, messages, ...functions } = authoring;
const { eventKey: _, OUTPUT_ACTIONS: __, ...actions } = outputs;
const tell = outputs.tell as Untyped;
const holds = (): boolean => true;

test.each([functions, actions, messages()].flatMap(Object.entries))('%s refuses a further message', (_name, make) => {
  expect(() => make(holds, holds, 'a rule', { type: 'MORE' }, { type: 'MORE' })).toThrow(/takes|deadline/);
});

test('data that nothing reads gets a warning, and is refused if a guard reads it or a step makes it', () => {
  const action = tell('ASK', { epoch: 2 });
  expect(action).toEqual(tell('ASK'));
  expect(warningsIn([action])).toEqual({ warnings: [expect.stringMatching(/^tell\(\) in line \d+ takes 1 argument/)] });
  expect(warningsIn([action, { guard: (event: { epoch: number }) => event.epoch > 1 }]).refusal).toContain('"epoch"');
  expect(() => watchingClockAndRandom(() => tell('ASK', { epoch: 2 }))).toThrow('has no effect');
});

test('the index and the list that `map` adds are no surplus', () => {
  expect(warningsIn([['a', 'b'].map(authoring.send), ['a'].map(authoring.some)])).toEqual({ warnings: [] });
});

test('the index that `Array.from` adds gets a warning, and a number that the author has written is refused', () => {
  const { warnings } = warningsIn(Array.from(new Set(['a', 'b']), authoring.some));
  expect(warnings).toEqual([expect.stringMatching(/^some\(\) in line \d+ takes 1 argument/)]);
  expect(() => (authoring.some as Untyped)('a', 2)).toThrow('takes 1 argument');
});

test('a name in an input, a context or a property is no read of an event', () => {
  type Data = Record<'input' | 'context' | 'event', { id: number; size: number }>;
  const refusalWith = (guard: (data: Data) => boolean) => {
    const context = ({ input }: Data) => ({ id: input.id });
    const machine = createMachine({ context, entry: tell('ASK', { id: 2 }), on: { ASK: { guard } } } as never);
    return warningsIn({ machine, input: (id: string) => ({ id }), holds: (party: { id: string }) => party.id }).refusal;
  };
  expect(refusalWith(({ context, event }) => context.id < event.size)).toBeUndefined();
  expect(refusalWith(({ event: { id } }) => id > 1)).toContain('reads "id"');
});

const GIVEN = { role: 'child', machine: createMachine({ initial: 'a', states: { a: {} } }), alphabet: [] };
function changed(change: Parameters<typeof runChartEdit>[1]) {
  const { role, notes } = runChartEdit('child', change, GIVEN, {});
  return { role, notes: notes.flatMap(({ name, text }) => (name === 'unchanged-machine' ? [] : text)) };
}
const tagging = (tag: string) => (_states: unknown, chart: { tags: string[] }) => void chart.tags.push(tag);

type Given = Parameters<Parameters<typeof changed>[0]>[0];

test('an alternative that the returned redraw overwrites gets a warning, and so does one that a machine is built from', () => {
  const retagging = (tag: string) => (_states: unknown, chart: object) => Object.assign(chart, { tags: [tag] });
  const { role, notes } = changed(({ redraw }) => [redraw(retagging('x')), redraw(retagging('y'))][1]);
  expect([role.machine.root.tags, notes]).toEqual([['y'], [expect.stringContaining('its change has no effect')]]);
  const built = changed(({ redraw }) => createMachine({ ...redraw(tagging('x')).config } as never));
  expect([built.role.machine.root.tags, built.notes]).toEqual([['x'], [expect.stringContaining('what is copied')]]);
  expect(changed(({ redraw }) => redraw(tagging('x')).provide({})).notes).toEqual([]);
});

test.each<[string, (given: Given) => unknown]>([
  ['in a callback', ({ redraw }) => ['x'].map((tag) => redraw(tagging(tag)))],
  ['behind a condition', ({ redraw, role }) => role === 'child' && redraw(tagging('x'))],
  ['under another name', ({ redraw: edit }) => edit(tagging('x')).provide({})],
])('a redraw that is dropped %s gets a warning with its line', (_where, drop) => {
  const { role, notes } = changed((given) => drop(given) && given.redraw(tagging('y')));
  expect([role.machine.root.tags, notes]).toEqual([
    ['y'],
    [expect.stringMatching(/redraw\(\) in line \d+ is not returned, and its change has no effect/)],
  ]);
});

test.each([
  ['first', ['x'], 1],
  ['second', ['y'], 1],
  ['given', [], 2],
] as const)(
  'a function may keep alternatives and return the %s machine, as in release 0.6.0',
  (choice, tags, count) => {
    const { role, notes } = changed(({ redraw, machine }) => {
      const first = redraw(tagging('x'));
      return { first, second: redraw(tagging('y')), given: machine }[choice];
    });
    expect(role.machine.root.tags).toEqual(tags);
    expect(notes).toEqual(Array(count).fill(expect.stringContaining('its change has no effect')));
  },
);

test.each([0, 1])('one function may build the alternatives, of which number %i is returned', (index) => {
  const tags = ['x', 'y'];
  const { role, notes } = changed(({ redraw }) => tags.map((tag) => redraw(tagging(tag)))[index]);
  expect([role.machine.root.tags, notes]).toEqual([
    [tags[index]],
    [expect.stringContaining('its change has no effect')],
  ]);
});

test('a further string gets a warning, and is refused if it names a tag or an event of a chart', () => {
  const some = authoring.some as Untyped;
  const chart = { states: { done: { tags: ['booked', 'paid'], on: { UNDO: 'done' } } } };
  expect(warningsIn([chart, some('booked', 'a supplier has booked')])).toEqual({
    warnings: [expect.stringContaining('takes 1 argument')],
  });
  expect(warningsIn([chart, some('booked', 'paid')]).refusal).toContain('a chart has "paid"');
  expect(warningsIn([chart, tell('ASK', 'UNDO')]).refusal).toContain('a chart has "UNDO"');
});

test('two functions in one redraw both count', () => {
  expect(changed(({ redraw }) => (redraw as Untyped)(tagging('x'), tagging('y'))).role.machine.root.tags).toEqual([
    'x',
    'y',
  ]);
});

test('a redraw whose result is dropped gets a warning, and one that edits nothing is refused', () => {
  const forgetful = () =>
    changed(({ redraw, machine }) => {
      redraw(tagging('x'));
      return machine;
    });
  expect(forgetful().notes).toEqual([expect.stringContaining('its change has no effect')]);
  expect(() => changed(({ redraw }) => redraw((states) => ({ ...states, b: {} })))).toThrow('returns a new object');
});

test('a redraw that stands as a statement takes effect, with a warning', () => {
  const { role, notes } = changed(({ redraw }) => {
    redraw(tagging('x'));
    return redraw(tagging('y'));
  });
  expect([role.machine.root.tags, notes]).toEqual([['x', 'y'], [expect.stringContaining('goes on from it')]]);
});
