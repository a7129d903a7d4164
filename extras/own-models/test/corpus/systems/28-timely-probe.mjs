// On a timely network only a dead peer times out, and an optional fault does not hold the timer back. (Model-written.)
import { createMachine } from 'xstate';
import { messages, defineSystem, always, leadsTo } from 'composite-finality';
const { send, reply } = messages();
const probe = createMachine({ initial: 'asking', states: { dead: {}, resting: { after: { 10000: 'asking' } },
  asking: { entry: send('node', 'PING'), on: { PONG: 'resting' }, after: { 2000: 'dead' } } } });
const node = createMachine({ on: { PING: { actions: reply('PONG') } } });
export default defineSystem({
  roles: { probe: { machine: probe }, node: { machine: node } }, network: { timely: true }, faults: { stop: { node: 1 } },
  properties: { accurate: always((s) => !s.probe[0].matches('dead') || !s.node[0].isUp),
    complete: leadsTo((s) => !s.node[0].isUp, (s) => s.probe[0].matches('dead'), 'a death is noticed') },
});
