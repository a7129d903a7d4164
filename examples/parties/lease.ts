/**
 * A timed lease that its holder can give back. The lock's timer covers the way of a grant and the drift of both clocks. Each lease
 * has a number, so that a late RELEASE cannot end the next one.
 */
import { always, defineSystem, messages, sometimes } from 'composite-finality';
import { assign, setup } from 'xstate';

type Events = {
  lock: { type: 'ACQUIRE'; from: string } | { type: 'RELEASE'; lease: number };
  client: { type: 'WANT' | 'DONE' } | { type: 'GRANTED'; lease: number };
};
const { send, reply } = messages<Events>();

const client = setup({ types: {} as { context: { lease: number }; events: Events['client'] } }).createMachine({
  context: { lease: 0 },
  initial: 'idle',
  states: {
    idle: { on: { WANT: 'asking' } },
    asking: {
      entry: send('lock', 'ACQUIRE'),
      on: { GRANTED: { target: 'holding', actions: assign({ lease: ({ event }) => event.lease }) } },
    },
    holding: {
      after: { 900: 'idle' },
      on: { DONE: { target: 'idle', actions: send('lock', 'RELEASE', ({ context }) => context) } },
    },
  },
});

const lock = setup({ types: {} as { context: { lease: number }; events: Events['lock'] } }).createMachine({
  context: { lease: 0 },
  initial: 'free',
  // A RELEASE that no state takes is dropped, while an ACQUIRE waits.
  on: { RELEASE: {} },
  states: {
    free: {
      on: {
        ACQUIRE: {
          target: 'leased',
          actions: [assign({ lease: ({ context }) => context.lease + 1 }), reply('GRANTED', ({ context }) => context)],
        },
      },
    },
    leased: {
      after: { 1001: 'free' },
      on: { RELEASE: { guard: ({ context, event }) => event.lease === context.lease, target: 'free' } },
    },
  },
});

export default defineSystem({
  roles: {
    lock: { machine: lock, unhandled: 'wait', durable: true, atomic: true },
    client: { machine: client, count: 2, spontaneous: [{ type: 'WANT' }], faults: [{ type: 'DONE' }] },
  },
  time: { latency: 81, drift: 0.01 },
  faults: { crash: { lock: 1 } },
  within: ({ lock }) => lock.every(({ context }) => context.lease <= 3),
  properties: {
    exclusive: always(
      ({ client }) => !client.every((each) => each.matches('holding')),
      'one client holds the lease at most',
    ),
    granted: sometimes(({ client }) => client.some((each) => each.matches('holding')), 'a client can get it'),
  },
});
