// Cancelling and raising the same id in one step leaves exactly one fresh timer. (Model-written.)
import { createMachine, raise, cancel } from 'xstate';
import { messages, defineSystem, always, leadsTo } from 'composite-finality';
const { send } = messages();
const node = createMachine({ initial: 'on', states: {
  on: { entry: send('dog', 'BEAT'), after: { 2000: { target: 'on', reenter: true } } } } });
const dog = createMachine({ initial: 'quiet', entry: raise({ type: 'BARK' }, { delay: 5000, id: 'dog' }), states: { alarm: {},
  quiet: { on: { BARK: 'alarm', BEAT: { actions: [cancel('dog'), raise({ type: 'BARK' }, { delay: 5000, id: 'dog' })] } } } } });
export default defineSystem({
  roles: { node: { machine: node }, dog: { machine: dog } }, faults: { stop: { node: 1 } }, time: { latency: 100 },
  properties: { accurate: always((s) => !s.node[0].isUp || s.dog[0].matches('quiet')),
    complete: leadsTo((s) => !s.node[0].isUp, (s) => s.dog[0].matches('alarm'), 'a death is noticed', { within: 5101 }) },
});
