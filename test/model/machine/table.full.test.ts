import { fc, test as law } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { type AnyMachineSnapshot, type AnyStateMachine, assign, initialTransition, setup, transition } from 'xstate';
import { REFERENCE } from '../../../model/composite/draft.ts';
import { MUTATIONS } from '../../../model/composite/mutations.ts';
import { childMachine } from '../../../model/composite/variants/child.ts';
import { headMachine } from '../../../model/composite/variants/head.ts';
import { legMachine } from '../../../model/composite/variants/leg.ts';
import { decisionLogMachine } from '../../../model/composite/variants/log.ts';
import { stateKey } from '../../../model/machine/chart-states.ts';
import { eventKey, OUTPUT_ACTIONS, observe, type RoleMachine } from '../../../model/machine/setup.ts';
import { MachineRefused, MachineTable } from '../../../model/machine/table.ts';
import { sampleOf } from '../../search.ts';
import { rulesOfDraft } from '../walk.ts';

const REFERENCES: readonly (readonly [string, RoleMachine, number])[] = [
  ['child', childMachine(REFERENCE.rules), 45],
  ['head', headMachine(REFERENCE.rules), 116],
  ['leg', legMachine(REFERENCE.rules), 21],
  ['log', decisionLogMachine(REFERENCE.rules), 3],
];

test.each(REFERENCES)('the %s of the reference closes', (_, machine, states) => {
  const table = new MachineTable(machine);
  expect(table.computeAllRows()).toBe(states);
  expect(table.next.subarray(0, states * table.events.length)).not.toContain(-1);
});

test.each(REFERENCES)('closing the %s twice gives the same', (_, machine) => {
  const once = new MachineTable(machine);
  once.computeAllRows();
  const twice = new MachineTable(machine);
  twice.computeAllRows();
  const before = [...once.outputs];
  once.computeAllRows();
  for (const other of [twice, { ...once, outputs: before }]) {
    expect(other.keys).toEqual(once.keys);
    expect(other.next).toEqual(once.next);
    expect(other.ignored).toEqual(once.ignored);
    expect(other.outputs).toEqual(once.outputs);
    expect(other.tags).toEqual(once.tags);
  }
});

describe('the table equals XState', () => {
  /** Lazily filled, so that a law walks rows in the order of its own events. */
  const machines: readonly (readonly [string, RoleMachine])[] = [
    ...REFERENCES.map(([name, machine]) => [name, machine] as const),
    ...sampleOf(MUTATIONS, 8).flatMap(({ id }) => {
      const rules = rulesOfDraft(`reference+${id}`);
      return [[`child ${id}`, childMachine(rules)] as const, [`head ${id}`, headMachine(rules)] as const];
    }),
  ];

  function agree(source: RoleMachine, table: MachineTable, picks: readonly number[]): void {
    let snapshot = initialTransition(source.machine)[0] as AnyMachineSnapshot;
    let state: number = table.initial;
    for (const pick of picks) {
      const index = pick % source.alphabet.length;
      const event = source.alphabet[index] ?? { type: '' };
      const possible = snapshot.can(event);
      const [after, actions] = transition(source.machine, snapshot, event);
      const row = table.row(state, index);
      state = table.next[row] ?? -1;
      snapshot = after as AnyMachineSnapshot;
      expect(table.keys[state]).toBe(stateKey(snapshot));
      expect(table.outputs[row]).toEqual(actions.map(({ type, params }) => ({ type, ...(params as object) })));
      expect(table.ignored[row]).toBe(possible ? 0 : 1);
      expect([...(table.tags[state] ?? [])]).toEqual([...snapshot.tags]);
    }
  }

  describe.each(machines)('%s', (_, source) => {
    law.prop([fc.array(fc.nat(65_535), { maxLength: 40, size: 'max' })], { numRuns: 15 })(
      'on any sequence of events, filled in any order',
      (picks) => agree(source, new MachineTable(source), picks),
    );
  });
});

describe('a row', () => {
  const machine = setup({ types: { context: {} as { x: number } }, actions: OUTPUT_ACTIONS }).createMachine({
    context: { x: 0 },
    initial: 'a',
    states: {
      a: {
        on: {
          /** A transition to where it stands: taken, and nothing changes. */
          STAY: { target: 'a' },
          FORBIDDEN: {},
          SAY: { actions: [observe({ type: 'held' })] },
        },
      },
    },
  });
  const alphabet = ['STAY', 'FORBIDDEN', 'SAY', 'UNKNOWN'].map((type) => ({ type }));
  const table = new MachineTable({ role: 'x', machine, alphabet });
  const row = (type: string) => table.row(0, table.event({ type }));

  test('tells an ignored event from one that is taken without change', () => {
    expect(alphabet.map(({ type }) => table.ignored[row(type)])).toEqual([0, 1, 0, 1]);
    expect(alphabet.map(({ type }) => table.next[row(type)])).toEqual([0, 0, 0, 0]);
    expect(table.outputs[row('STAY')]).toEqual([]);
    expect(table.outputs[row('SAY')]).toEqual([{ type: 'observe', observation: { type: 'held' } }]);
  });

  test('hands out the same outputs every time', () => {
    expect(table.outputs[row('SAY')]).toBe(table.outputs[row('SAY')]);
  });

  test('of an event outside the alphabet is refused by name', () => {
    expect(() => table.event({ type: 'OTHER' })).toThrow(/x: event OTHER is not in its alphabet/);
  });
});

test.each(REFERENCES)('a part of the %s has the rows of its first states', (_, machine) => {
  const table = new MachineTable(machine);
  const [part, whole] = [table.subTableOfStates([table.initial]), new MachineTable(machine)];
  whole.computeAllRows();
  expect(part.states[0]?.key).toBe(whole.keys[0]);
  expect(part.rows.length).toBeGreaterThan(0);
  for (const [row, to, outputs] of part.rows.filter(([row]) => row < table.events.length)) {
    expect(part.states[to]?.key).toBe(whole.keys[whole.next[row] as number]);
    expect(outputs).toEqual(whole.outputs[row] ?? []);
  }
});

describe('a machine that does not close', () => {
  const counter = setup({
    types: { context: {} as { n: number }, events: {} as { type: 'GO' } },
    actions: { count: assign({ n: ({ context }) => context.n + 1 }) },
  }).createMachine({ context: { n: 0 }, on: { GO: { actions: 'count' } } });
  const source = { role: 'counter', machine: counter as AnyStateMachine, alphabet: [{ type: 'GO' }] };

  test('is refused at the limit, which says so, with the state and the event that grow', () => {
    const table = new MachineTable(source, { states: 100 });
    expect(() => table.computeAllRows()).toThrow(MachineRefused);
    expect(() => new MachineTable(source, { states: 100 }).computeAllRows()).toThrow(
      /more than 100 states.*does not close; it still grows where .*"n":99.* hears GO/,
    );
  });

  test('may still be walked within the limit', () => {
    const table = new MachineTable(source, { states: 100 });
    let state = 0;
    for (let step = 0; step < 99; step++) {
      /** First the row: filling it may replace `next`. */
      const row = table.row(state, 0);
      state = table.next[row] ?? -1;
    }
    expect(state).toBe(99);
  });
});

test('a guard that throws is a fault of the draft, named with its state and event', () => {
  const guards = {
    broken: () => {
      throw new Error('boom');
    },
  };
  const machine = setup({ guards }).createMachine({ on: { GO: { guard: 'broken', actions: [] } } });
  const table = new MachineTable({ role: 'x', machine, alphabet: [{ type: 'GO' }] });
  expect(() => table.computeAllRows()).toThrow(MachineRefused);
  expect(() => table.computeAllRows()).toThrow(/x: .* on GO: .*boom/s);
});

test('a machine that acts before its first event is refused', () => {
  const machine = setup({ actions: OUTPUT_ACTIONS }).createMachine({ entry: [observe({ type: 'held' })] });
  expect(() => new MachineTable({ role: 'x', machine, alphabet: [] })).toThrow(/outputs before any event/);
});

describe('the key of a state', () => {
  test('does not depend on the order in which the context was written', () => {
    const state = (context: object) => stateKey({ value: 'a', context, status: 'active' });
    expect(state({ a: 1, b: { c: 2, d: 3 } })).toBe(state({ b: { d: 3, c: 2 }, a: 1 }));
    expect(state({ a: [1, 2] })).not.toBe(state({ a: [2, 1] }));
  });

  test('of an event does not depend on the order of its parameters', () => {
    const event = { type: 'PREPARE', verification: 'ok', act: 'accepted' };
    expect(eventKey({ act: 'accepted', verification: 'ok', type: 'PREPARE' } as never)).toBe(eventKey(event));
  });
});
