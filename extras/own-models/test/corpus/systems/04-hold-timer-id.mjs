// Two delayed raises share an id, so cancel stops only the later one. (Model-written.)
import { createMachine, raise, cancel } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const buyer = createMachine({ entry: [send('shop', 'HOLD'), send('shop', 'HOLD'), send('shop', 'PAY')] });
const shop = createMachine({ initial: 'open', on: { EXPIRE: '.released' }, states: { paid: {}, released: {},
  open: { on: { HOLD: { actions: raise({ type: 'EXPIRE' }, { delay: 900000, id: 'hold' }) },
    PAY: { target: 'paid', actions: cancel('hold') } } } } });
export default defineSystem({
  roles: { buyer: { machine: buyer }, shop: { machine: shop } }, network: { order: 'fifo' }, time: { latency: 200 },
  properties: { kept: always((s) => !s.shop[0].matches('released')) },
});
