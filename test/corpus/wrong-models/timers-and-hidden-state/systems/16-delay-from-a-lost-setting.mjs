// A worker waits as long as its setting says, and a crash resets that setting to five seconds. (Model-written.)
import { defineSystem, leadsTo } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const worker = createMachine(
  {
    context: { pause: 5000 },
    initial: 'idle',
    states: {
      idle: { on: { CONFIGURE: { target: 'waiting', actions: assign({ pause: 100 }) } } },
      waiting: { after: { pause: 'done' } },
      done: {},
    },
  },
  { delays: { pause: ({ context }) => context.pause } },
);
const isWaiting = ({ worker: [each] }) => each.isUp && each.matches('waiting');

export default defineSystem({
  roles: { worker: { machine: worker, durable: ['$state'], spontaneous: [{ type: 'CONFIGURE' }] } },
  time: { latency: 10 },
  faults: { crash: { worker: 1 } },
  properties: { inTime: leadsTo(isWaiting, (state) => !isWaiting(state), 'it does not wait long', { within: 1000 }) },
});
