/**
 * Dijkstra's K-state ring, with four machines and K = 4. Each machine first picks any value. It reads its left neighbour through
 * a `when`, in the step in which it moves, which is the central daemon.
 */
import { always, defineSystem, eventually, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

const values = [0, 1, 2, 3];
type Context = { isBottom: boolean; x: number | null };
type Event = { type: 'PICK'; x: number } | { type: 'MOVE'; left: number };

const machine = setup({ types: {} as { input: boolean; context: Context; events: Event } }).createMachine({
  context: ({ input }) => ({ isBottom: input, x: null }),
  on: {
    PICK: { guard: ({ context }) => context.x === null, actions: assign({ x: ({ event }) => event.x }) },
    MOVE: {
      guard: ({ context, event }) => context.isBottom === (context.x === event.left),
      actions: assign({
        x: ({ context, event }) => (context.isBottom ? (event.left + 1) % values.length : event.left),
      }),
    },
  },
});

/** Remembers that the ring has been legitimate, because a condition sees no past. */
const witness = setup({ types: {} as { events: { type: 'NOTE' } } }).createMachine({
  initial: 'watching',
  states: { watching: { on: { NOTE: 'seen' } }, seen: {} },
});

type Ring = Record<'a' | 'b' | 'c' | 'd', readonly { context: Context }[]>;
const ring = ({ a, b, c, d }: Ring) => [...a, ...b, ...c, ...d].map(({ context }) => context.x);
const started = (state: Ring) => !ring(state).includes(null);
const privileges = (state: Ring) => ring(state).filter((x, at, all) => (at === 0) === (x === all.at(at - 1))).length;
const legitimate = (state: Ring) => started(state) && privileges(state) === 1;

const seat = (at: number) => ({
  machine,
  input: () => at === 0,
  spontaneous: [
    ...values.map((x) => ({ type: 'PICK' as const, x })),
    ...values.map((left) => ({
      event: { type: 'MOVE' as const, left },
      when: (state: Ring) => started(state) && ring(state).at(at - 1) === left,
    })),
  ],
});

export default defineSystem({
  roles: {
    a: seat(0),
    b: seat(1),
    c: seat(2),
    d: seat(3),
    witness: { machine: witness, spontaneous: [{ event: { type: 'NOTE' }, when: legitimate }] },
  },
  properties: {
    alive: always((state) => !started(state) || privileges(state) >= 1, 'some machine has a privilege'),
    converges: eventually(legitimate, 'exactly one machine comes to have a privilege'),
    stays: always(
      (state) => state.witness.every((each) => each.matches('watching')) || legitimate(state),
      'a legitimate ring stays legitimate',
    ),
    chaos: sometimes((state) => started(state) && privileges(state) === 4, 'the ring can start with four privileges'),
  },
});
