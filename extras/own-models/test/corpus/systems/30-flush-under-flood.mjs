// A flush timer must fire though a request and reply loop with no least delay runs beside it. (Model-written.)
import { createMachine } from 'xstate';
import { messages, defineSystem, leadsTo } from 'composite-finality';
const { send, reply } = messages();
const client = createMachine({ entry: send('store', 'WRITE'), on: { ACK: { actions: send('store', 'WRITE') } } });
const store = createMachine({ initial: 'clean', states: {
  clean: { on: { WRITE: { target: 'dirty', actions: reply('ACK') } } },
  dirty: { on: { WRITE: { actions: reply('ACK') } }, after: { 1000: 'clean' } } } });
export default defineSystem({
  roles: { client: { machine: client }, store: { machine: store } }, time: { latency: 50 },
  properties: { flushes: leadsTo((s) => s.store[0].matches('dirty'), (s) => s.store[0].matches('clean'), 'writes are flushed'),
    soon: leadsTo((s) => s.store[0].matches('dirty'), (s) => s.store[0].matches('clean'), 'in a second', { within: 1001 }) },
});
