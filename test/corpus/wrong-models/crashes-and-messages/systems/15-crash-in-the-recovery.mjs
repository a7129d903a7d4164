// The worker's recovery clears its flag before it sends the notice. A second crash between the two loses the notice.
// (Model-written.)
import { defineSystem, eventually, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();

const worker = createMachine({
  context: { owes: true },
  after: {
    1000: { guard: ({ context }) => context.owes, actions: [send('customer', 'NOTICE'), assign({ owes: false })] },
  },
  on: {
    RESTART: { guard: ({ context }) => context.owes, actions: [assign({ owes: false }), send('customer', 'NOTICE')] },
  },
});
const customer = createMachine({ initial: 'waiting', states: { waiting: { on: { NOTICE: 'told' } }, told: {} } });

export default defineSystem({
  roles: { worker: { machine: worker, durable: ['owes'], atomic: false }, customer: { machine: customer } },
  faults: { crash: { worker: 2 } },
  properties: { told: eventually(({ customer }) => customer[0].matches('told')) },
});
