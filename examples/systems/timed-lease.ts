/**
 * A lease without fencing, which rests on clocks. A grant takes up to 81 ms, and a client's 900 ms may be 909. The lock's
 * timer may be 1 % short, so it has to be longer than 990 / 0.99 = 1,000 ms.
 */
import { always, defineSystem, messages, sometimes } from 'composite-finality';
import { setup } from 'xstate';

type Events = { lock: { type: 'ACQUIRE'; from: string }; client: { type: 'WANT' | 'GRANTED' } };
const { send, reply } = messages<Events>();

const client = setup({ types: {} as { events: Events['client'] } }).createMachine({
  initial: 'idle',
  states: {
    idle: { on: { WANT: 'asking' } },
    asking: { entry: send('lock', 'ACQUIRE'), on: { GRANTED: 'holding' } },
    holding: { after: { 900: 'idle' } },
  },
});

const lockOf = (leaseMs: number) =>
  setup({ types: {} as { events: Events['lock'] } }).createMachine({
    initial: 'free',
    states: {
      free: { on: { ACQUIRE: { target: 'leased', actions: reply('GRANTED') } } },
      leased: { after: { [leaseMs]: 'free' } },
    },
  });

export const timedLease = (leaseMs: number) =>
  defineSystem({
    roles: {
      lock: { machine: lockOf(leaseMs), unhandled: 'wait' },
      client: { machine: client, count: 2, spontaneous: [{ type: 'WANT' }] },
    },
    time: { latency: 81, drift: 0.01 },
    properties: {
      exclusive: always(
        ({ client }) => !client.every((each) => each.matches('holding')),
        'one client holds the lease at most',
      ),
      granted: sometimes(({ client }) => client.some((each) => each.matches('holding')), 'a client can get it'),
    },
  });

export default timedLease(1_001);
