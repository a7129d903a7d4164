// FIFO links are not causal: two quick hops overtake one slow hop. (Model-written.)
import { createMachine } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const shop = createMachine({ entry: [send('ledger', 'CHARGE'), send('support', 'UNDO')] });
const support = createMachine({ on: { UNDO: { actions: send('ledger', 'REFUND') } } });
const ledger = createMachine({ initial: 'empty', states: { orphan: {}, refunded: {},
  empty: { on: { CHARGE: 'charged', REFUND: 'orphan' } }, charged: { on: { REFUND: 'refunded' } } } });
export default defineSystem({
  roles: { shop: { machine: shop }, support: { machine: support }, ledger: { machine: ledger } }, network: { order: 'fifo' }, time: { latency: 80 },
  properties: { ordered: always((s) => !s.ledger[0].matches('orphan')) },
});
