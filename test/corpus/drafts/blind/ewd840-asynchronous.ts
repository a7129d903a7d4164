/** The termination detection of EWD 840 on a ring of three, over messages that take time. Each node sends work at most once. */
import { always, defineSystem, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

type Colour = 'white' | 'black';
type Events = {
  node:
    | { type: 'REST' }
    | { type: 'PASS' }
    | { type: 'DELEGATE'; to: number }
    | { type: 'WORK' }
    | { type: 'TOKEN'; colour: Colour };
};
const { send } = messages<Events>();
const idOf = (index: number) => `node ${index + 1}`;

type Context = {
  index: number;
  active: boolean;
  colour: Colour;
  token: Colour | null;
  announced: boolean;
  /** Only the property reads `received`: a condition cannot see the network. */
  sent: number;
  received: number;
};
const verdictOf = ({ colour, token }: Context): Colour => (colour === 'white' && token === 'white' ? 'white' : 'black');
const mayPass = ({ active, token }: Context) => !active && token !== null;

const node = setup({ types: {} as { input: number; context: Context; events: Events['node'] } }).createMachine({
  context: ({ input }) => ({
    index: input,
    active: true,
    colour: 'white',
    token: input === 0 ? 'black' : null,
    announced: false,
    sent: 0,
    received: 0,
  }),
  on: {
    REST: { guard: ({ context }) => context.active, actions: assign({ active: false }) },
    DELEGATE: {
      guard: ({ context, event }) => context.active && context.sent === 0 && event.to !== context.index,
      actions: [assign({ sent: 1, colour: 'black' }), send(({ event }) => idOf(event.to), 'WORK')],
    },
    WORK: { actions: assign({ active: true, received: ({ context }) => context.received + 1 }) },
    TOKEN: { actions: assign({ token: ({ event }) => event.colour }) },
    PASS: [
      {
        guard: ({ context }) => mayPass(context) && context.index === 0 && verdictOf(context) === 'white',
        actions: assign({ announced: true, token: null }),
      },
      {
        guard: ({ context }) => mayPass(context),
        actions: [
          send(
            ({ context }) => idOf((context.index + 2) % 3),
            'TOKEN',
            ({ context }) => ({ colour: context.index === 0 ? 'white' : verdictOf(context) }),
          ),
          assign({ token: null, colour: 'white' }),
        ],
      },
    ],
  },
});

export default defineSystem({
  roles: {
    node: {
      machine: node,
      count: 3,
      input: (index) => index,
      spontaneous: [{ type: 'REST' }, { type: 'PASS' }],
      faults: [0, 1, 2].map((to) => ({ type: 'DELEGATE' as const, to })),
    },
  },
  properties: {
    terminated: always(
      ({ node }) =>
        !node.some(({ context }) => context.announced) ||
        (node.every(({ context }) => !context.active) &&
          node.reduce((sum, { context }) => sum + context.sent - context.received, 0) === 0),
      'at the announcement all are passive and no work is in flight',
    ),
    announces: sometimes(({ node }) => node.some(({ context }) => context.announced), 'termination can be announced'),
  },
});
