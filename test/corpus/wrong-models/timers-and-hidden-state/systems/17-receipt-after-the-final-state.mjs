// The shop sends its receipt on a timer, and its machine is done before that fires. (Model-written.)
import { defineSystem, eventually, messages } from 'composite-finality';
import { createMachine, raise } from 'xstate';

const { send } = messages();

const shop = createMachine({
  entry: raise({ type: 'FLUSH' }, { delay: 10 }),
  on: { FLUSH: { actions: send('buyer', 'RECEIPT') } },
  initial: 'open',
  states: { open: { on: { CLOSE: 'closed' } }, closed: { type: 'final' } },
});
const buyer = createMachine({ initial: 'waiting', states: { waiting: { on: { RECEIPT: 'told' } }, told: {} } });

export default defineSystem({
  roles: { shop: { machine: shop, spontaneous: [{ type: 'CLOSE' }] }, buyer: { machine: buyer } },
  properties: { told: eventually(({ buyer: [each] }) => each.matches('told')) },
});
