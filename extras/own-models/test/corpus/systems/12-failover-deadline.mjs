// A beat still in flight from a stopped primary pushes failover past its deadline. (Model-written.)
import { createMachine } from 'xstate';
import { messages, defineSystem, leadsTo } from 'composite-finality';
const { send } = messages();
const primary = createMachine({ initial: 'on', states: {
  on: { entry: send('backup', 'BEAT'), after: { 1000: { target: 'on', reenter: true } } } } });
const backup = createMachine({ initial: 'standby', states: { leading: {},
  standby: { after: { 3000: 'leading' }, on: { BEAT: { target: 'standby', reenter: true } } } } });
export default defineSystem({
  roles: { primary: { machine: primary }, backup: { machine: backup } }, faults: { stop: { primary: 1 } }, time: { latency: 100 },
  properties: { failover: leadsTo((s) => !s.primary[0].isUp, (s) => s.backup[0].matches('leading'), 'the backup takes over', { within: 3099 }) },
});
