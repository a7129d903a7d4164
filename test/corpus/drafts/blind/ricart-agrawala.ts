/** The mutual exclusion of Ricart and Agrawala. Each of three nodes asks at most once. */
import { always, defineSystem, leadsTo, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

type Request = { type: 'REQUEST'; stamp: number; from: string };
type Events = { node: { type: 'WANT' } | { type: 'LEAVE' } | { type: 'REPLY' } | Request };
const { send, reply } = messages<Events>();

type Context = { id: string; highest: number; stamp: number; replies: number; deferred: Set<string> };
const goesFirst = ({ stamp, id }: Context, other: Request) =>
  stamp < other.stamp || (stamp === other.stamp && id < other.from);

const node = setup({ types: {} as { input: string; context: Context; events: Events['node'] } }).createMachine({
  context: ({ input }) => ({ id: input, highest: 0, stamp: 0, replies: 0, deferred: new Set() }),
  initial: 'idle',
  states: {
    idle: {
      on: {
        REQUEST: {
          actions: [
            assign({ highest: ({ context, event }) => Math.max(context.highest, event.stamp) }),
            reply('REPLY'),
          ],
        },
        WANT: {
          target: 'waiting',
          actions: [
            assign({ stamp: ({ context }) => context.highest + 1, highest: 0 }),
            send('node', 'REQUEST', ({ context }) => ({ stamp: context.stamp })),
          ],
        },
      },
    },
    waiting: {
      on: {
        REQUEST: [
          {
            guard: ({ context, event }) => goesFirst(context, event),
            actions: assign({ deferred: ({ context, event }) => new Set([...context.deferred, event.from]) }),
          },
          { actions: reply('REPLY') },
        ],
        REPLY: { actions: assign({ replies: ({ context }) => context.replies + 1 }) },
      },
      always: { guard: ({ context }) => context.replies === 2, target: 'critical' },
    },
    critical: {
      on: {
        REQUEST: { actions: assign({ deferred: ({ context, event }) => new Set([...context.deferred, event.from]) }) },
        LEAVE: {
          target: 'done',
          actions: [
            send(({ context }) => [...context.deferred], 'REPLY'),
            assign({ stamp: 0, replies: 0, deferred: new Set<string>() }),
          ],
        },
      },
    },
    done: { on: { REQUEST: { actions: reply('REPLY') } } },
  },
});

export default defineSystem({
  roles: {
    node: {
      machine: node,
      count: 3,
      input: (_, id) => id,
      spontaneous: [{ type: 'LEAVE' }],
      faults: [{ type: 'WANT' }],
    },
  },
  properties: {
    exclusion: always(
      ({ node }) => node.filter((each) => each.matches('critical')).length <= 1,
      'at most one node is in the critical section',
    ),
    // A node asks once, so nobody starves if a moment comes at which nobody waits.
    served: leadsTo(
      ({ node }) => node.some((each) => each.matches('waiting')),
      ({ node }) => !node.some((each) => each.matches('waiting')),
      'every node that asks enters',
    ),
    all: sometimes(({ node }) => node.every((each) => each.matches('done')), 'all can have their turn'),
  },
});
