// A lease counted from the request covers opposite drifts with about six milliseconds to spare. (Model-written.)
import { createMachine } from 'xstate';
import { messages, defineSystem, always, sometimes } from 'composite-finality';
const { send, reply } = messages();
const holder = createMachine({ initial: 'term', states: { expired: {},
  term: { entry: send('server', 'ASK'), after: { 29400: 'expired' }, initial: 'asking',
    states: { asking: { on: { GRANT: 'holding' } }, holding: { tags: 'holds' } } } } });
const server = createMachine({ initial: 'free', states: { reclaimed: {},
  free: { on: { ASK: { target: 'leased', actions: reply('GRANT') } } },
  leased: { after: { 30000: 'reclaimed' } } } });
export default defineSystem({
  roles: { holder: { machine: holder }, server: { machine: server } }, time: { latency: 200, drift: 0.01 },
  properties: { held: sometimes((s) => s.holder[0].hasTag('holds')),
    exclusive: always((s) => !(s.holder[0].hasTag('holds') && s.server[0].matches('reclaimed'))) },
});
