// A paused checkout resumes by its history, and so runs the entry action of the charge again. (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const checkout = createMachine({
  context: { charges: 0 },
  initial: 'active',
  states: {
    active: {
      initial: 'cart',
      on: { PAUSE: { guard: ({ context }) => context.charges < 2, target: 'paused' } },
      states: {
        last: { type: 'history' },
        cart: { on: { BUY: 'charged' } },
        charged: { entry: assign(({ context }) => ({ charges: context.charges + 1 })) },
      },
    },
    paused: { after: { 5000: 'active.last' } },
  },
});

export default defineSystem({
  roles: { checkout: { machine: checkout, spontaneous: [{ type: 'BUY' }], faults: [{ type: 'PAUSE' }] } },
  properties: { once: always(({ checkout: [{ context }] }) => context.charges <= 1) },
});
