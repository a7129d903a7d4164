// No outbox: a crash after the write and before the send leaves an order that is never shipped.
import { defineSystem, leadsTo, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();
const shop = createMachine({
  context: { saved: false },
  on: { ORDER: { guard: ({ context }) => !context.saved, actions: [assign({ saved: true }), send('depot', 'SHIP')] } },
});
const depot = createMachine({ initial: 'idle', states: { idle: { on: { SHIP: 'shipped' } }, shipped: {} } });
export default defineSystem({
  roles: {
    shop: { machine: shop, durable: ['saved'], atomic: false, spontaneous: [{ type: 'ORDER' }] },
    depot: { machine: depot },
  },
  faults: { crash: { shop: 1 } },
  properties: {
    ships: leadsTo(
      ({ shop }) => shop[0].context.saved,
      ({ depot }) => depot[0].matches('shipped'),
    ),
  },
});
