// Two regions finishing on one repeated event trigger their join exactly once. (Model-written.)
import { createMachine, assign } from 'xstate';
import { messages, defineSystem, always, eventually } from 'composite-finality';
const { send } = messages();
const shop = createMachine({ entry: send('order', 'CONFIRM') });
const order = createMachine({ initial: 'open', states: { open: { type: 'parallel', onDone: { actions: send('depot', 'SHIP') }, states: {
  money: { initial: 'wait', states: { wait: { on: { CONFIRM: 'ok' } }, ok: { type: 'final' } } },
  stock: { initial: 'wait', states: { wait: { on: { CONFIRM: 'ok' } }, ok: { type: 'final' } } } } } } });
const depot = createMachine({ context: { n: 0 }, on: {
  SHIP: { actions: [assign({ n: ({ context }) => Math.min(2, context.n + 1) })] } } });
export default defineSystem({
  roles: { shop: { machine: shop, count: 2 }, order: { machine: order }, depot: { machine: depot } },
  properties: { once: always((s) => s.depot[0].context.n < 2), ships: eventually((s) => s.depot[0].context.n === 1, 'it ships') },
});
