// A server turns encryption off if it and its client both list `plain` first. Both do. (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();

const first = (modes) => [...modes][0];

const client = createMachine({ entry: send('server', 'HELLO', { modes: new Set(['plain', 'encrypted']) }) });
const server = createMachine({
  context: { modes: new Set(['plain', 'encrypted']), isPlain: false },
  on: {
    HELLO: {
      guard: ({ context, event }) => first(context.modes) === 'plain' && first(event.modes) === 'plain',
      actions: assign({ isPlain: true }),
    },
  },
});

export default defineSystem({
  roles: { client: { machine: client }, server: { machine: server } },
  properties: { secure: always(({ server: [{ context }] }) => !context.isPlain) },
});
