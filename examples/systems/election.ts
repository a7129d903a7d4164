/**
 * The election of a leader as in Raft, without its log. A node votes once in each term, and a majority makes a leader. The numbers of
 * nodes and terms are parameters: `finality verify election.ts --set terms=2`.
 */
import { always, defineSystem, messages, sometimes, withParameters } from 'composite-finality';
import { assign, setup } from 'xstate';

type Events = {
  node: { type: 'STAND' } | { type: 'ASK'; term: number; from: string } | { type: 'VOTE'; term: number };
};
const { send, reply } = messages<Events>();

interface Limits {
  majority: number;
  lastTerm: number;
}

const node = setup({
  types: {} as { input: Limits; context: Limits & { term: number; votes: number }; events: Events['node'] },
}).createMachine({
  context: ({ input }) => ({ ...input, term: 0, votes: 0 }),
  initial: 'follower',
  on: {
    STAND: {
      guard: ({ context }) => context.term < context.lastTerm,
      target: '.candidate',
      actions: [
        assign(({ context }) => ({ term: context.term + 1, votes: 1 })),
        send('node', 'ASK', ({ context }) => ({ term: context.term })),
      ],
    },
    // A node enters a term by voting in it, so it never votes twice in one.
    ASK: {
      guard: ({ context, event }) => event.term > context.term,
      target: '.follower',
      actions: [
        assign(({ event }) => ({ term: event.term, votes: 0 })),
        reply('VOTE', ({ context }) => ({ term: context.term })),
      ],
    },
  },
  states: {
    follower: {},
    candidate: {
      always: { guard: ({ context }) => context.votes >= context.majority, target: 'leader' },
      on: {
        VOTE: {
          guard: ({ context, event }) => event.term === context.term,
          actions: assign({ votes: ({ context }) => context.votes + 1 }),
        },
      },
    },
    leader: {},
  },
});

/** `durable`: what a node keeps over a crash. */
export const election = (durable: readonly 'term'[]) =>
  withParameters({ nodes: 3, terms: 1 }, ({ nodes, terms }) =>
    defineSystem({
      roles: {
        node: {
          machine: node,
          count: nodes,
          input: () => ({ majority: Math.floor(nodes / 2) + 1, lastTerm: terms }),
          symmetric: true,
          durable,
          atomic: true,
          spontaneous: [{ type: 'STAND' }],
          // The last term may end with a split vote.
          ends: ['follower', 'candidate', 'leader'],
        },
      },
      faults: { crash: { node: 1 } },
      properties: {
        alone: always(({ node }) => {
          const termsOfLeaders = node.filter((each) => each.matches('leader')).map((each) => each.context.term);
          return new Set(termsOfLeaders).size === termsOfLeaders.length;
        }, 'no term has two leaders'),
        elects: sometimes(({ node }) => node.some((each) => each.matches('leader')), 'a node can become the leader'),
      },
    }),
  );

export default election(['term']);
