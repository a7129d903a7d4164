// A receiver in its final state no longer runs its root handler, so one lost ack means retries for ever. (Model-written.)
import { createMachine } from 'xstate';
import { messages, defineSystem, eventually } from 'composite-finality';
const { send, reply } = messages();
const sender = createMachine({ initial: 'trying', states: { acked: {},
  trying: { entry: send('receiver', 'HOOK'), on: { ACK: 'acked' }, after: { 5000: { target: 'trying', reenter: true } } } } });
const receiver = createMachine({ initial: 'open', on: { HOOK: { target: '.closed', actions: reply('ACK') } },
  states: { open: {}, closed: { type: 'final' } } });
export default defineSystem({
  roles: { sender: { machine: sender }, receiver: { machine: receiver } }, network: { loses: true }, time: { latency: 200 },
  properties: { acked: eventually((s) => s.sender[0].matches('acked'), 'the webhook is acknowledged') },
});
