// The gateway loads its limit when it boots, and keeps it in memory. After a crash it resumes without booting, and has
// no limit. (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();

const client = createMachine({ entry: send('gateway', 'PAY', { amount: 500 }) });
const gateway = createMachine({
  context: { limit: null, taken: 0 },
  initial: 'booting',
  states: {
    booting: { entry: assign({ limit: 100 }), always: 'serving' },
    serving: {
      on: {
        PAY: {
          guard: ({ context, event }) => context.limit === null || event.amount <= context.limit,
          actions: assign(({ event }) => ({ taken: event.amount })),
        },
      },
    },
  },
});

export default defineSystem({
  roles: { client: { machine: client }, gateway: { machine: gateway, durable: ['$state', 'taken'], atomic: true } },
  faults: { crash: { gateway: 1 } },
  properties: { limited: always(({ gateway: [{ context }] }) => context.taken <= 100) },
});
