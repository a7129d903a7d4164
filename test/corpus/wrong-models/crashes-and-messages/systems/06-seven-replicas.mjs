// A writer sends a value to seven replicas, and the backup is made from the first. If the writer stops inside that
// step, only others may have the value. (Model-written.)
import { defineSystem, leadsTo, messages } from 'composite-finality';
import { createMachine } from 'xstate';

const { send } = messages();

const writer = createMachine({
  initial: 'idle',
  states: { idle: { on: { WRITE: { target: 'done', actions: send('replica', 'VALUE') } } }, done: {} },
});
const replica = createMachine({ initial: 'empty', states: { empty: { on: { VALUE: 'stored' } }, stored: {} } });

export default defineSystem({
  roles: {
    writer: { machine: writer, atomic: false, spontaneous: [{ type: 'WRITE' }] },
    replica: { machine: replica, count: 7 },
  },
  faults: { stop: { writer: 1 } },
  properties: {
    backedUp: leadsTo(
      ({ replica }) => replica.some((each) => each.matches('stored')),
      ({ replica }) => replica[0].matches('stored'),
    ),
  },
});
