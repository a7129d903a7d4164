// The shop cancels its timer by the type of the event, and gave the timer no id. So nothing is cancelled, and a paid
// order expires. (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine, enqueueActions, raise } from 'xstate';

const { send } = messages();

const buyer = createMachine({ entry: send('shop', 'PAY') });
const shop = createMachine({
  context: { paid: false, released: false },
  entry: raise({ type: 'EXPIRE' }, { delay: 900_000 }),
  on: {
    PAY: {
      guard: ({ context }) => !context.released,
      actions: enqueueActions(({ enqueue }) => {
        enqueue.assign({ paid: true });
        enqueue.cancel('EXPIRE');
      }),
    },
    EXPIRE: { actions: assign({ released: true }) },
  },
});

export default defineSystem({
  roles: { buyer: { machine: buyer }, shop: { machine: shop } },
  properties: { kept: always(({ shop: [{ context }] }) => !(context.paid && context.released)) },
});
