// Restoring a durable state does not rerun its entry, and RESTART recovers a missed answer. (Model-written.)
import { createMachine, assign } from 'xstate';
import { messages, defineSystem, always, eventually } from 'composite-finality';
const { send, reply } = messages();
const shop = createMachine({ initial: 'cart', states: { cart: { on: { BUY: 'paying' } }, paid: {},
  paying: { entry: send('ledger', 'PAY'), on: { ACK: 'paid', RESTART: { actions: send('ledger', 'QUERY') } } } } });
const ledger = createMachine({ context: { n: 0 }, on: {
  PAY: { actions: [assign({ n: ({ context }) => context.n + 1 }), reply('ACK')] }, QUERY: { actions: reply('ACK') } } });
export default defineSystem({
  roles: { shop: { machine: shop, durable: true, atomic: true, spontaneous: [{ type: 'BUY' }] }, ledger: { machine: ledger } },
  network: { order: 'fifo' }, faults: { crash: { shop: 2 } },
  properties: { once: always((s) => s.ledger[0].context.n < 2), paid: eventually((s) => s.shop[0].matches('paid'), 'it ends') },
});
