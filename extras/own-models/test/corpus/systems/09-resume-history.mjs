// Resuming through a history state runs the charging entry action again. (Model-written.)
import { createMachine, assign } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const checkout = createMachine({ initial: 'active', states: {
  active: { initial: 'cart', on: { PAUSE: 'paused' }, states: { last: { type: 'history' },
    cart: { on: { BUY: 'charged' } }, charged: { entry: send('ledger', 'PAY') } } },
  paused: { on: { RESUME: 'active.last' } } } });
const operator = createMachine({ entry: [send('checkout', 'PAUSE'), send('checkout', 'RESUME')] });
const ledger = createMachine({ context: { n: 0 }, on: {
  PAY: { actions: [assign({ n: ({ context }) => Math.min(2, context.n + 1) })] } } });
export default defineSystem({
  roles: { checkout: { machine: checkout, spontaneous: [{ type: 'BUY' }] }, operator: { machine: operator }, ledger: { machine: ledger } },
  properties: { once: always((s) => s.ledger[0].context.n < 2) },
});
