// A self-transition without reenter does not reset the timer, which fires after twelve beats. (Model-written.)
import { createMachine } from 'xstate';
import { messages, defineSystem, always } from 'composite-finality';
const { send } = messages();
const client = createMachine({ initial: 'on', states: {
  on: { entry: send('session', 'BEAT'), after: { 5000: { target: 'on', reenter: true } } } } });
const session = createMachine({ initial: 'live', states: { expired: {},
  live: { after: { 60000: 'expired' }, on: { BEAT: 'live' } } } });
export default defineSystem({
  roles: { client: { machine: client }, session: { machine: session } }, time: { latency: 100 },
  properties: { kept: always((s) => !s.session[0].matches('expired')) },
});
