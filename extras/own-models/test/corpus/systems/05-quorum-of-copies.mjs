// One vote delivered four times passes for a quorum. (Model-written.)
import { createMachine, assign } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const voter = createMachine({ entry: send('leader', 'VOTE') });
const leader = createMachine({ context: { n: 0 }, on: {
  VOTE: { actions: [assign({ n: ({ context }) => Math.min(4, context.n + 1) })] } } });
export default defineSystem({
  roles: { voter: { machine: voter }, leader: { machine: leader } }, network: { repeats: true }, time: { latency: 50 },
  properties: { noQuorum: always((s) => s.leader[0].context.n < 4) },
});
