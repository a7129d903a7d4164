// A checkout keeps each means of payment as a field, and uses the first. The card has to be used if both are there.
// (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const checkout = createMachine({
  context: {},
  initial: 'choosing',
  states: {
    choosing: {
      on: {
        CARD: { actions: assign({ card: true }) },
        VOUCHER: { actions: assign({ voucher: true }) },
        PAY: [
          { guard: ({ context }) => Object.keys(context).length < 2 },
          { guard: ({ context }) => Object.keys(context)[0] === 'card', target: 'byCard' },
          { target: 'byVoucher' },
        ],
      },
    },
    byCard: {},
    byVoucher: {},
  },
});

export default defineSystem({
  roles: {
    checkout: {
      machine: checkout,
      optional: ['card', 'voucher'],
      spontaneous: ['CARD', 'VOUCHER', 'PAY'].map((type) => ({ type })),
    },
  },
  properties: { cardFirst: always(({ checkout: [each] }) => !each.matches('byVoucher')) },
});
