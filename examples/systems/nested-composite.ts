/** A composite of a hotel and a trip, which is a composite of two flights. A flight must obey the outer register. */
import { always, defineSystem, eventually, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

type Value = 'COMMIT' | 'ABORT';
type Register = 'outer' | 'inner';
type Party = { type: 'PREPARED'; from: string } | { type: 'HOLDS'; value: Value };
type Events = { log: { type: 'CAS'; register: Register; value: Value }; party: Party };
const { send, reply } = messages<Events>();

type Registers = Record<Register, Value | null>;
const log = setup({ types: {} as { context: Registers; events: Events['log'] } }).createMachine({
  context: { outer: null, inner: null },
  on: {
    CAS: {
      actions: [
        assign(({ context, event }) => ({ [event.register]: context[event.register] ?? event.value })),
        reply('HOLDS', ({ context, event }) => ({ value: context[event.register] ?? event.value })),
      ],
    },
  },
});

/** A party promises once its children have. The one without a parent then commits; the others ask the log in time. */
type Place = { parent: string | null; children: number; register: Register };
const party = setup({
  types: {} as { input: Place; context: Place & { votes: ReadonlySet<string> }; events: Party },
  actions: {
    offer: send('log', 'CAS', ({ context: { register, parent } }) => ({
      register,
      value: parent ? 'ABORT' : 'COMMIT',
    })),
    handDown: send(({ context }) => (context.parent && context.children ? 'log' : null), 'CAS', {
      register: 'inner',
      value: 'COMMIT',
    }),
  },
}).createMachine({
  context: ({ input }) => ({ ...input, votes: new Set() }),
  initial: 'collecting',
  states: {
    collecting: {
      on: { PREPARED: { actions: assign({ votes: ({ context, event }) => new Set([...context.votes, event.from]) }) } },
      always: { guard: ({ context }) => context.votes.size === context.children, target: 'prepared' },
    },
    prepared: {
      entry: send(({ context }) => context.parent, 'PREPARED'),
      after: { 1000: { actions: 'offer' } },
      on: { HOLDS: [{ guard: ({ event }) => event.value === 'COMMIT', target: 'posted' }, { target: 'released' }] },
    },
    posted: { tags: 'decided', entry: 'handDown' },
    released: { tags: 'decided' },
  },
});

/** `register`: the one that the flights ask. */
export const nested = (register: Register) =>
  defineSystem({
    roles: {
      log: { machine: log },
      booking: { machine: party, input: (): Place => ({ parent: null, children: 2, register: 'outer' }) },
      hotel: { machine: party, input: (): Place => ({ parent: 'booking', children: 0, register: 'outer' }) },
      trip: { machine: party, input: (): Place => ({ parent: 'booking', children: 2, register: 'outer' }) },
      flight: { machine: party, count: 2, input: () => ({ parent: 'trip', children: 0, register }) },
    },
    /** These parties have no children that could vote. */
    unreachable: { hotel: ['PREPARED'], flight: ['PREPARED'] },
    properties: {
      agree: always(
        ({ hotel, flight }) => !(hotel.some((h) => h.matches('posted')) && flight.some((f) => f.matches('released'))),
        'no flight is released if the hotel is booked',
      ),
      ends: eventually(({ hotel, flight }) => [...hotel, ...flight].every((sink) => sink.hasTag('decided'))),
      commits: sometimes(({ hotel, flight }) => [...hotel, ...flight].every((sink) => sink.matches('posted'))),
    },
  });

export default nested('outer');
