// Two unsynchronised job schedules overlap only after drift accumulates over several rounds. (Model-written.)
import { createMachine, assign } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const backup = createMachine({ initial: 'work', states: { work: { entry: send('log', 'RAN'), after: { 20000: 'rest' } }, rest: { after: { 40000: 'work' } } } });
const compactor = createMachine({ initial: 'offset', states: { offset: { after: { 30000: 'work' } },
  work: { after: { 20000: 'rest' } }, rest: { after: { 40000: 'work' } } } });
const log = createMachine({ context: { n: 0 }, on: {
  RAN: { actions: [assign({ n: ({ context }) => Math.min(1, context.n + 1) })] } } });
export default defineSystem({
  roles: { backup: { machine: backup }, compactor: { machine: compactor }, log: { machine: log } }, time: { latency: 50, drift: 0.01 },
  properties: { apart: always((s) => !(s.backup[0].matches('work') && s.compactor[0].matches('work'))) },
});
