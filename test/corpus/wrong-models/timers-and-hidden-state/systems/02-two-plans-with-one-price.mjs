// Two plans have equal contents, and the biller tells them apart by identity. It charges for the trial.
// (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const FREE = { price: 0 };
const TRIAL = { price: 0 };

const biller = createMachine({
  context: { plan: FREE, charged: false },
  initial: 'visiting',
  states: {
    visiting: { on: { TRY: { target: 'using', actions: assign({ plan: TRIAL }) } } },
    using: { after: { 1000: { guard: ({ context }) => context.plan === TRIAL, actions: assign({ charged: true }) } } },
  },
});

export default defineSystem({
  roles: { biller: { machine: biller, spontaneous: [{ type: 'TRY' }] } },
  properties: { free: always(({ biller: [{ context }] }) => !context.charged) },
});
