// A cache of three keys evicts the last key of its Map, which is the newest. It should evict the oldest. (Model-
// written.)
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();

const client = createMachine({ entry: ['d', 'c', 'b', 'a'].map((key) => send('cache', 'PUT', { key })) });
const withRoom = (entries) => (entries.size < 3 ? [...entries] : [...entries].slice(0, -1));
const cache = createMachine({
  context: { entries: new Map() },
  on: {
    PUT: {
      actions: assign(({ context, event }) => ({
        entries: new Map([...withRoom(context.entries), [event.key, true]]),
      })),
    },
  },
});

export default defineSystem({
  roles: { client: { machine: client }, cache: { machine: cache } },
  network: { order: 'fifo' },
  properties: {
    keepsRecent: always(({ cache: [{ context }] }) => !context.entries.has('a') || context.entries.has('b')),
  },
});
