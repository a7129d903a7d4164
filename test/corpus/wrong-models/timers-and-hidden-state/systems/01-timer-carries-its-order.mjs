// A timer carries the order that it was started for, and cancels it if that is still the current one. It does so
// although the order is paid. (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine, raise } from 'xstate';

const shop = createMachine({
  context: { order: { id: 1 }, paid: false, cancelled: false },
  entry: raise(({ context }) => ({ type: 'EXPIRE', order: context.order }), { delay: 1000 }),
  on: {
    PAY: { guard: ({ context }) => !context.cancelled, actions: assign({ paid: true }) },
    EXPIRE: { guard: ({ context, event }) => event.order === context.order, actions: assign({ cancelled: true }) },
  },
});

export default defineSystem({
  roles: { shop: { machine: shop, spontaneous: [{ type: 'PAY' }] } },
  properties: { kept: always(({ shop: [{ context }] }) => !(context.paid && context.cancelled)) },
});
