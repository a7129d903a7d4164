// Identical messages in one FIFO burst all arrive, and their latencies do not add up. (Model-written.)
import { createMachine, assign } from 'xstate';
import { messages, defineSystem, always, eventually } from 'composite-finality';
const { send } = messages();
const meter = createMachine({ entry: [send('billing', 'UNIT'), send('billing', 'UNIT'), send('billing', 'UNIT')] });
const billing = createMachine({ context: { n: 0 }, on: {
  UNIT: { actions: [assign({ n: ({ context }) => Math.min(4, context.n + 1) })] } } });
export default defineSystem({
  roles: { meter: { machine: meter }, billing: { machine: billing } }, network: { order: 'fifo' }, time: { latency: 100 },
  properties: { exact: always((s) => s.billing[0].context.n <= 3),
    billed: eventually((s) => s.billing[0].context.n === 3, 'all units are billed', { within: 101 }) },
});
