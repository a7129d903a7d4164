// A crash between a send and the durable mark inside enqueueActions pays twice. (Model-written.)
import { createMachine, assign, enqueueActions } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const payer = createMachine({ context: { paid: false }, on: { RUN: { guard: ({ context }) => !context.paid,
  actions: enqueueActions(({ enqueue }) => { enqueue(send('ledger', 'PAY')); enqueue.assign({ paid: true }); }) } } });
const ledger = createMachine({ context: { n: 0 }, on: {
  PAY: { actions: [assign({ n: ({ context }) => Math.min(2, context.n + 1) })] } } });
export default defineSystem({
  roles: { payer: { machine: payer, durable: ['paid'], atomic: false, spontaneous: [{ type: 'RUN' }] }, ledger: { machine: ledger } },
  faults: { crash: { payer: 1 } },
  properties: { once: always((s) => s.ledger[0].context.n < 2) },
});
