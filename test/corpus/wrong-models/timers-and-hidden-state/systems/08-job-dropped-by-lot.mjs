// A worker drops one job in 100,000, drawn by lot. (Model-written.)
import { randomInt } from 'node:crypto';
import { always, defineSystem } from 'composite-finality';
import { createMachine } from 'xstate';

const worker = createMachine({
  initial: 'idle',
  states: {
    idle: { on: { JOB: [{ guard: () => randomInt(100_000) === 0, target: 'dropped' }, { target: 'done' }] } },
    dropped: {},
    done: {},
  },
});

export default defineSystem({
  roles: { worker: { machine: worker, spontaneous: [{ type: 'JOB' }] } },
  properties: { kept: always(({ worker: [each] }) => !each.matches('dropped')) },
});
