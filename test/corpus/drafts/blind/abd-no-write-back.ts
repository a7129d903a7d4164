/** The register of Attiya, Bar-Noy and Dolev, with reads that skip the write-back. A value is its own timestamp. */
import { always, defineSystem, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

type Events = {
  replica: { type: 'STORE'; stamp: number } | { type: 'QUERY' };
  reader: { type: 'BEGIN' } | { type: 'VALUE'; stamp: number };
};
const { send, reply } = messages<Events>();

const writer = setup({}).createMachine({ entry: send('replica', 'STORE', { stamp: 1 }) });

const replica = setup({ types: {} as { context: { stamp: number }; events: Events['replica'] } }).createMachine({
  context: { stamp: 0 },
  on: {
    STORE: { actions: assign({ stamp: ({ context, event }) => Math.max(context.stamp, event.stamp) }) },
    QUERY: { actions: reply('VALUE', ({ context }) => ({ stamp: context.stamp })) },
  },
});

const reader = setup({
  types: {} as { context: { answers: number; newest: number }; events: Events['reader'] },
}).createMachine({
  context: { answers: 0, newest: 0 },
  initial: 'idle',
  states: {
    idle: { on: { BEGIN: { target: 'asking', actions: send('replica', 'QUERY') } } },
    asking: {
      on: {
        VALUE: {
          actions: assign(({ context, event }) => ({
            answers: context.answers + 1,
            newest: Math.max(context.newest, event.stamp),
          })),
        },
      },
      always: { guard: ({ context }) => context.answers >= 2, target: 'returned' },
    },
    returned: {},
  },
});

export default defineSystem({
  roles: {
    writer: { machine: writer },
    replica: { machine: replica, count: 3, symmetric: true },
    first: { machine: reader, spontaneous: [{ type: 'BEGIN' }] },
    second: {
      machine: reader,
      spontaneous: [{ event: { type: 'BEGIN' }, when: ({ first }) => first.every((each) => each.matches('returned')) }],
    },
  },
  properties: {
    atomic: always(
      ({ first, second }) =>
        second.every(
          (later) => !later.matches('returned') || first.every(({ context }) => context.newest <= later.context.newest),
        ),
      'a later read does not return an older value',
    ),
    read: sometimes(
      ({ second }) => second.some((each) => each.matches('returned') && each.context.newest === 1),
      'the written value can be read',
    ),
  },
});
