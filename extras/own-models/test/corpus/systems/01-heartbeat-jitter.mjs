// A fast beat followed by a slow one leaves a gap longer than the timeout. (Model-written.)
import { createMachine } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const node = createMachine({ initial: 'on', states: {
  on: { entry: send('monitor', 'BEAT'), after: { 1000: { target: 'on', reenter: true } } } } });
const monitor = createMachine({ initial: 'trust', states: { suspect: {},
  trust: { after: { 1100: 'suspect' }, on: { BEAT: { target: 'trust', reenter: true } } } } });
export default defineSystem({
  roles: { node: { machine: node }, monitor: { machine: monitor } }, time: { latency: 150 },
  properties: { accurate: always((s) => !s.monitor[0].matches('suspect')) },
});
