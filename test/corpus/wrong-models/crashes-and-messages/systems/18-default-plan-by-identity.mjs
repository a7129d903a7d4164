// The biller compares a plan with the constant for the trial, and skips the bill. It forgets that the trial has ended.
// (Model-written.)
import { defineSystem, eventually } from 'composite-finality';
import { createMachine } from 'xstate';

const TRIAL = { name: 'trial', cents: 900 };

const biller = createMachine({
  context: { plan: TRIAL },
  initial: 'trying',
  states: {
    trying: {
      after: {
        1209600000: [{ guard: ({ context }) => context.plan === TRIAL, target: 'skipped' }, { target: 'billed' }],
      },
    },
    skipped: {},
    billed: {},
  },
});

export default defineSystem({
  roles: { biller: { machine: biller } },
  properties: { billed: eventually(({ biller }) => biller[0].matches('billed')) },
});
