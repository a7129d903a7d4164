// A standby takes over after six unanswered pings. Slow messages suffice for that, while the primary lives.
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send, reply } = messages();
const standby = createMachine({
  context: { missed: 0 },
  initial: 'watching',
  states: {
    watching: {
      entry: [send('primary', 'PING'), assign({ missed: ({ context }) => context.missed + 1 })],
      on: { PONG: { actions: assign({ missed: 0 }) } },
      after: {
        1000: [
          { guard: ({ context }) => context.missed >= 6, target: 'leading' },
          { target: 'watching', reenter: true },
        ],
      },
    },
    leading: {},
  },
});
const primary = createMachine({ on: { PING: { actions: reply('PONG') } } });
export default defineSystem({
  roles: { standby: { machine: standby }, primary: { machine: primary } },
  faults: { stop: { primary: 1 } },
  properties: { oneLeader: always(({ standby, primary }) => !(standby[0].matches('leading') && primary[0].isUp)) },
});
