// A timer that is always armed but may be reset for ever is not owed a firing by fairness. (Model-written.)
import { createMachine } from 'xstate';
import { messages, defineSystem, eventually } from 'composite-finality';
const { send } = messages();
const sensor = createMachine({ initial: 'on', states: {
  on: { entry: send('writer', 'BEAT'), after: { 1000: { target: 'on', reenter: true } } } } });
const writer = createMachine({ initial: 'dirty', states: { flushed: {},
  dirty: { after: { 1050: 'flushed' }, on: { BEAT: { target: 'dirty', reenter: true } } } } });
export default defineSystem({
  roles: { sensor: { machine: sensor }, writer: { machine: writer } }, time: { latency: 100 },
  properties: { flushes: eventually((s) => s.writer[0].matches('flushed'), 'data is flushed') },
});
