// Two clicks schedule two captures. XState delivers both.
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine, raise } from 'xstate';

const machine = createMachine({
  context: { clicks: 0, captures: 0 },
  on: {
    CLICK: {
      guard: ({ context }) => context.captures === 0 && context.clicks < 2,
      actions: [assign({ clicks: ({ context }) => context.clicks + 1 }), raise({ type: 'CAPTURE' }, { delay: 500 })],
    },
    CAPTURE: { actions: assign({ captures: ({ context }) => context.captures + 1 }) },
  },
});
export default defineSystem({
  roles: { till: { machine, spontaneous: [{ type: 'CLICK' }] } },
  properties: { once: always(({ till }) => till[0].context.captures <= 1) },
});
