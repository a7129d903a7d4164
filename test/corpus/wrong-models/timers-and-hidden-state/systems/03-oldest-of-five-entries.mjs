// A full cache evicts its oldest key, also if that is the session, which must stay. (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const KEYS = ['avatar', 'cart', 'locale', 'session', 'theme'];

const cache = createMachine({
  context: { entries: {}, lostSession: false },
  on: {
    PUT: { actions: assign(({ context, event }) => ({ entries: { ...context.entries, [event.key]: true } })) },
    SWEEP: {
      guard: ({ context }) => Object.keys(context.entries).length === KEYS.length,
      actions: assign(({ context }) => ({ entries: {}, lostSession: Object.keys(context.entries)[0] === 'session' })),
    },
  },
});

export default defineSystem({
  roles: { cache: { machine: cache, spontaneous: [...KEYS.map((key) => ({ type: 'PUT', key })), { type: 'SWEEP' }] } },
  properties: { hasSession: always(({ cache: [{ context }] }) => !context.lostSession) },
});
