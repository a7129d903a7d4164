// Everything of the shop is durable, but its delayed event is not. After a crash the hold never expires. (Model-
// written.)
import { defineSystem, eventually } from 'composite-finality';
import { createMachine, raise } from 'xstate';

const shop = createMachine({
  initial: 'holding',
  states: {
    holding: { entry: raise({ type: 'EXPIRE' }, { delay: 60_000, id: 'hold' }), on: { EXPIRE: 'free' } },
    free: {},
  },
});

export default defineSystem({
  roles: { shop: { machine: shop, durable: true } },
  faults: { crash: { shop: 1 } },
  properties: { expires: eventually(({ shop }) => shop[0].matches('free')) },
});
