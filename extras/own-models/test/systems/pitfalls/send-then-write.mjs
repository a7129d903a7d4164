// Charge first, note it afterwards: a crash between the two charges twice.
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();
const shop = createMachine({
  context: { paid: false },
  on: { ORDER: { guard: ({ context }) => !context.paid, actions: [send('bank', 'CHARGE'), assign({ paid: true })] } },
});
const bank = createMachine({
  context: { n: 0 },
  on: { CHARGE: { actions: assign({ n: ({ context }) => context.n + 1 }) } },
});
export default defineSystem({
  roles: {
    shop: { machine: shop, durable: ['paid'], atomic: false, spontaneous: [{ type: 'ORDER' }] },
    bank: { machine: bank },
  },
  faults: { crash: { shop: 1 } },
  properties: { once: always(({ bank }) => bank[0].context.n <= 1) },
});
