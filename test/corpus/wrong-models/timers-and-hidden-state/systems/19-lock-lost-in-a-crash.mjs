// A server takes a lock in memory when it starts, and its client writes as if the lock were always held.
// (Model-written.)
import { always, defineSystem, messages } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const { send } = messages();

const server = createMachine({
  context: { holdsLock: false },
  entry: [assign({ holdsLock: true }), send('client', 'GO')],
});
const client = createMachine({ initial: 'idle', states: { idle: { on: { GO: 'writing' } }, writing: {} } });

export default defineSystem({
  roles: { server: { machine: server, atomic: true }, client: { machine: client } },
  faults: { crash: { server: 1 } },
  properties: {
    locked: always(({ server: [{ context }], client: [each] }) => context.holdsLock || !each.matches('writing')),
  },
});
