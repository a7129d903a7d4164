import { fc, test as law } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { assign, createMachine, initialTransition, transition } from 'xstate';
import { always } from '../../../../index.ts';
import { assignedOnFastPath } from '../../../../model/system/compiler/fast-path.ts';
import type { GlobalStateView } from '../../../../model/system/model.ts';
import { runsOf } from '../../../level.ts';
import { isIn, verdictsOf } from '../../../sims/generic/fixture.ts';

type Given = { context: { n: number; m: number }; event: { by: number } };

const ACTIONS = {
  function: assign(({ context, event }) => ({ n: context.n + event.by })),
  fields: assign({ n: ({ context, event }) => context.m + event.by, m: ({ context }) => context.n }),
  constant: assign({ m: 2 }),
};
const limit = fc.option(fc.nat(4), { nil: undefined });
const branch = fc.record({ limit, action: fc.constantFrom(...Object.values(ACTIONS)), leaves: fc.boolean() });
const state = fc.record({ branches: fc.array(branch, { maxLength: 2 }), leavesFrom: limit });

const configOf = ({ branches, leavesFrom }: typeof state extends fc.Arbitrary<infer Drawn> ? Drawn : never) => ({
  on: {
    ADD: branches.map(({ limit: most, action, leaves }) => ({
      ...(most !== undefined && { guard: ({ context, event }: Given) => context.n + event.by <= most }),
      ...(leaves && { target: '#end' }),
      actions: action,
    })),
  },
  ...(leavesFrom !== undefined && {
    always: { guard: ({ context, event }: Given) => context.n + context.m + event.by > leavesFrom, target: '#end' },
  }),
});

law.prop([state, state, fc.nat(3)], { numRuns: runsOf(200) })(
  'where it answers, XState does the same',
  (outer, inner, by) => {
    const machine = createMachine({
      context: { n: 1, m: 0 },
      initial: 'outer',
      states: {
        outer: { ...configOf(outer), initial: 'inner', states: { inner: configOf(inner) } },
        end: { id: 'end' },
      },
    } as never);
    const [before] = initialTransition(machine);
    const event = { type: 'ADD', by };
    const assigned = assignedOnFastPath(before, event, new Set());
    fc.pre(assigned !== undefined);
    const [after] = transition(machine, before, event);
    expect(after.value).toEqual(before.value);
    expect(after.context).toEqual({ ...before.context, ...assigned });
    expect(after === before).toBe(assigned === null);
  },
);

const firstOf = (ids: Set<string>) => [...ids][0];
const picks = ({ context }: { context: { ids: Set<string> } }) => firstOf(context.ids) === 'b';

test.each([
  ['a guard', { on: { GO: { guard: picks, target: 'picked' } } }],
  ['a guard without an event', { always: { guard: picks, target: 'picked' } }],
  [
    'the assignment of a field',
    {
      on: { GO: { actions: assign({ first: ({ context }) => firstOf(context.ids) }) } },
      always: { guard: ({ context }: { context: { first: string } }) => context.first === 'b', target: 'picked' },
    },
  ],
])('the order of a Set is kept if %s depends on it', (_, filled) => {
  const add = (id: string) => ({ actions: assign({ ids: ({ context }) => new Set([...context.ids, id]) }) });
  const machine = createMachine({
    context: { ids: new Set<string>(), first: '' },
    initial: 'filling',
    states: {
      filling: {
        on: { A: add('a'), B: add('b') },
        always: { guard: ({ context }: Parameters<typeof picks>[0]) => context.ids.size === 2, target: 'filled' },
      },
      filled,
      picked: { on: { GO: {} } },
    },
  } as never);
  const definition = {
    roles: { picker: { machine, spontaneous: [{ type: 'A' }, { type: 'B' }, { type: 'GO' }] } },
    properties: { never: always((world) => !isIn('picker', 'picked')(world as GlobalStateView)) },
  };
  expect(verdictsOf(definition)).toEqual({ never: 'violated' });
});

test('an assignment that returns null is left to XState, which takes the event', () => {
  const machine = createMachine({ context: { n: 1 }, on: { GO: { actions: assign(() => null as never) } } });
  expect(assignedOnFastPath(initialTransition(machine)[0], { type: 'GO' }, new Set())).toBeUndefined();
});
