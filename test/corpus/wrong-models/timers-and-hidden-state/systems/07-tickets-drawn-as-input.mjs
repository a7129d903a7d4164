// Each node draws a ticket, and leads unless the other has a higher one. Two may draw the same. (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();

const node = createMachine({
  context: ({ input }) => ({ ticket: input.ticket, leads: false }),
  entry: send('node', 'TICKET', ({ context }) => ({ ticket: context.ticket })),
  on: { TICKET: { actions: assign(({ context, event }) => ({ leads: context.ticket >= event.ticket })) } },
});

export default defineSystem({
  roles: { node: { machine: node, count: 2, input: () => ({ ticket: Math.floor(Math.random() * 10_000) }) } },
  properties: { oneLeader: always(({ node }) => !node.every(({ context }) => context.leads)) },
});
