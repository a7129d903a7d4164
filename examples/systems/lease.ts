/** A lease with fencing tokens. A client may pause until its lease has expired, so the storage refuses tokens that are too old. */
import { always, defineSystem, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

type Events = {
  lock: { type: 'ACQUIRE' };
  client: { type: 'GRANTED'; token: number };
  storage: { type: 'WRITE'; token: number };
};
const { send, reply } = messages<Events>();

const lock = setup({ types: {} as { context: { token: number }; events: Events['lock'] } }).createMachine({
  context: { token: 0 },
  initial: 'free',
  states: {
    free: {
      on: {
        ACQUIRE: {
          target: 'leased',
          actions: [assign({ token: ({ context }) => context.token + 1 }), reply('GRANTED', ({ context }) => context)],
        },
      },
    },
    leased: { after: { 500: 'free' } },
  },
});

const client = setup({ types: {} as { events: Events['client'] } }).createMachine({
  initial: 'asking',
  states: {
    asking: {
      entry: send('lock', 'ACQUIRE'),
      after: { 300: { target: 'asking', reenter: true } },
      on: { GRANTED: { target: 'done', actions: send('storage', 'WRITE', ({ event }) => ({ token: event.token })) } },
    },
    done: {},
  },
});

const storage = setup({
  types: {} as {
    input: { fences: boolean };
    context: { fences: boolean; writes: number[] };
    events: Events['storage'];
  },
}).createMachine({
  context: ({ input }) => ({ ...input, writes: [] }),
  on: {
    WRITE: {
      guard: ({ context, event }) => !context.fences || context.writes.every((token) => token < event.token),
      actions: assign({ writes: ({ context, event }) => [...context.writes, event.token] }),
    },
  },
});

export const lease = (fences: boolean) =>
  defineSystem({
    roles: {
      lock: { machine: lock, durable: true },
      client: { machine: client, count: 2, symmetric: true },
      storage: { machine: storage, input: () => ({ fences }), durable: true },
    },
    network: { loses: true },
    faults: { crash: { lock: 1 } },
    within: ({ lock }) => lock.every(({ context }) => context.token <= 4),
    properties: {
      ordered: always(
        ({ storage }) =>
          storage.every(({ context }) => context.writes.every((token, at) => token > (context.writes[at - 1] ?? 0))),
        'no write with an older token follows one with a newer token',
      ),
      shared: sometimes(
        ({ storage }) => storage.some(({ context }) => context.writes.length === 2),
        'both clients can write',
      ),
    },
  });

export default lease(true);
