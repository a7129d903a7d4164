// Messages wait far longer than the latency for a state that takes them, without stopping time. (Model-written.)
import { createMachine } from 'xstate';
import { messages, defineSystem, sometimes, eventually } from 'composite-finality';
const { send } = messages();
const shop = createMachine({ entry: [send('ledger', 'CAPTURE'), send('ledger', 'AUTH')] });
const ledger = createMachine({ initial: 'warming', states: { warming: { after: { 10000: 'ready' } },
  ready: { on: { AUTH: 'authorised' } }, authorised: { on: { CAPTURE: 'captured' } }, captured: {} } });
export default defineSystem({
  roles: { shop: { machine: shop }, ledger: { machine: ledger, unhandled: 'wait' } }, time: { latency: 100 },
  properties: { can: sometimes((s) => s.ledger[0].matches('captured')),
    captured: eventually((s) => s.ledger[0].matches('captured'), 'it is captured', { within: 10500 }) },
});
