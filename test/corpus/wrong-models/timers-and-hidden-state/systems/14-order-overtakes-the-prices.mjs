// A shop assumes that the prices arrive before the first order. Both are sent at the start. (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { createMachine } from 'xstate';

const { send } = messages();

const catalogue = createMachine({ entry: send('shop', 'PRICES') });
const buyer = createMachine({ entry: [send('shop', 'HELLO'), send('shop', 'ORDER')] });
const shop = createMachine({
  initial: 'empty',
  states: { empty: { on: { HELLO: {}, PRICES: 'ready', ORDER: 'soldForNothing' } }, ready: {}, soldForNothing: {} },
});

export default defineSystem({
  roles: { catalogue: { machine: catalogue }, buyer: { machine: buyer, atomic: false }, shop: { machine: shop } },
  network: { timely: true },
  faults: { stop: { buyer: 1 } },
  properties: { priced: always(({ shop: [each] }) => !each.matches('soldForNothing')) },
});
