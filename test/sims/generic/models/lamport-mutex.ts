/** Lamport's mutual exclusion with logical clocks (CACM 21(7), 1978). The clocks are bounded so that the search ends. */

import { assign, setup } from 'xstate';
import { always, defineSystem, messages, sometimes } from '../../../../index.ts';

type Events = {
  node:
    | { type: 'WANT' | 'ENTER' | 'LEAVE' }
    | { type: 'ASK'; stamp: number; from: string }
    | { type: 'SEEN' | 'DONE'; from: string };
};
const { send, reply } = messages<Events>();
type Memory = {
  me: string;
  peers: number;
  clock: number;
  mine: number;
  queue: Record<string, number>;
  seen: Set<string>;
};

const isFirst = ({ me, mine, queue }: Memory) =>
  Object.entries(queue).every(([other, stamp]) => mine < stamp || (mine === stamp && me < other));

const node = setup({
  types: {} as { input: { me: string; peers: number }; context: Memory; events: Events['node'] },
}).createMachine({
  context: ({ input }) => ({ ...input, clock: 1, mine: 0, queue: {}, seen: new Set() }),
  initial: 'idle',
  on: {
    ASK: {
      actions: [
        assign(({ context, event }) => ({
          queue: { ...context.queue, [event.from]: event.stamp },
          clock: Math.max(context.clock, event.stamp) + 1,
        })),
        reply('SEEN'),
      ],
    },
    SEEN: { actions: assign({ seen: ({ context, event }) => new Set([...context.seen, event.from]) }) },
    DONE: {
      actions: assign({
        queue: ({ context, event }) =>
          Object.fromEntries(Object.entries(context.queue).filter(([id]) => id !== event.from)),
      }),
    },
  },
  states: {
    idle: {
      on: {
        WANT: {
          target: 'waiting',
          actions: [
            assign({ mine: ({ context }) => context.clock }),
            send('node', 'ASK', ({ context }) => ({ stamp: context.clock })),
          ],
        },
      },
    },
    waiting: {
      on: {
        ENTER: { guard: ({ context }) => context.seen.size === context.peers && isFirst(context), target: 'inside' },
      },
    },
    inside: {
      on: { LEAVE: { target: 'idle', actions: [assign({ mine: 0, seen: new Set<string>() }), send('node', 'DONE')] } },
    },
  },
});

export const lamportMutex = (nodes: number, maxClock: number) =>
  defineSystem({
    roles: {
      node: {
        machine: node,
        count: nodes,
        input: (_, me) => ({ me, peers: nodes - 1 }),
        spontaneous: [{ type: 'WANT' }, { type: 'ENTER' }, { type: 'LEAVE' }],
      },
    },
    network: { order: 'fifo' },
    within: ({ node }) => node.every(({ context }) => context.clock <= maxClock),
    properties: {
      alone: always(
        ({ node }) => node.filter((each) => each.matches('inside')).length <= 1,
        'at most one node is inside',
      ),
      enters: sometimes(({ node }) => node.some((each) => each.matches('inside')), 'a node can enter'),
    },
  });
