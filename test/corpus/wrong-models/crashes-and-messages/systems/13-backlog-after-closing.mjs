// A meter sends twelve equal ticks and then closes. The ledger tolerates ten ticks after the close, and all twelve may
// come late. (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();

const meter = createMachine({
  context: { sent: 0 },
  initial: 'running',
  states: {
    running: {
      after: {
        1000: [
          {
            guard: ({ context }) => context.sent < 12,
            target: 'running',
            reenter: true,
            actions: [assign(({ context }) => ({ sent: context.sent + 1 })), send('ledger', 'TICK')],
          },
          { target: 'closed', actions: send('ledger', 'CLOSE') },
        ],
      },
    },
    closed: {},
  },
});
const ledger = createMachine({
  context: { late: 0 },
  initial: 'open',
  states: {
    open: { on: { CLOSE: 'closed' } },
    closed: { on: { TICK: { actions: assign(({ context }) => ({ late: context.late + 1 })) } } },
  },
});

export default defineSystem({
  roles: { meter: { machine: meter }, ledger: { machine: ledger } },
  network: { loses: true },
  properties: { tolerated: always(({ ledger: [{ context }] }) => context.late <= 10) },
});
