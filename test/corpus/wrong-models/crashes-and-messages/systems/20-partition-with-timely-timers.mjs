// A follower leads when its question times out, which is safe while timers are timely. A partition holds the question
// back. (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { createMachine } from 'xstate';

const { send, reply } = messages();

const leader = createMachine({ on: { PING: { actions: reply('PONG') } } });
const follower = createMachine({
  initial: 'asking',
  states: {
    asking: { entry: send('leader', 'PING'), on: { PONG: 'following' }, after: { 3000: 'leading' } },
    following: {},
    leading: {},
  },
});

export default defineSystem({
  roles: { leader: { machine: leader }, follower: { machine: follower } },
  network: { timely: true },
  faults: { partition: 1 },
  properties: { oneLeader: always(({ leader, follower }) => !(leader[0].isUp && follower[0].matches('leading'))) },
});
