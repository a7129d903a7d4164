// A five-minute parent timer keeps running through sixty re-entries of its child. (Model-written.)
import { createMachine } from 'xstate';
import { messages, defineSystem, always, eventually } from 'composite-finality';
const { send } = messages();
const client = createMachine({ initial: 'on', states: {
  on: { entry: send('session', 'BEAT'), after: { 5000: { target: 'on', reenter: true } } } } });
const session = createMachine({ initial: 'valid', states: { expired: {},
  valid: { after: { 300000: 'expired' }, initial: 'busy', states: { idle: {},
    busy: { after: { 15000: 'idle' }, on: { BEAT: { target: 'busy', reenter: true } } } } } } });
export default defineSystem({
  roles: { client: { machine: client }, session: { machine: session } }, time: { latency: 100 },
  properties: { busy: always((s) => !s.session[0].matches({ valid: 'idle' })),
    expires: eventually((s) => s.session[0].matches('expired'), 'the token expires', { within: 300001 }) },
});
