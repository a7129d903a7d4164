// The bank remembers a payment for a minute. A copy that comes later is booked again. (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();

const shop = createMachine({ entry: send('bank', 'PAY') });
const bank = createMachine({
  context: { booked: 0 },
  initial: 'open',
  states: {
    open: {
      on: {
        PAY: {
          guard: ({ context }) => context.booked < 2,
          target: 'remembering',
          actions: assign(({ context }) => ({ booked: context.booked + 1 })),
        },
      },
    },
    remembering: { after: { 60000: 'open' } },
  },
});

export default defineSystem({
  roles: { shop: { machine: shop }, bank: { machine: bank } },
  network: { repeats: true, timely: true },
  properties: { once: always(({ bank: [{ context }] }) => context.booked <= 1) },
});
