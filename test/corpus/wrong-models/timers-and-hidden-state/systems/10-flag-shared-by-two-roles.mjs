// An administrator sets a flag of the file, and the worker then drops its job. (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const settings = { isDraining: false };

const admin = createMachine({
  context: { hasDrained: false },
  after: {
    1000: {
      actions: assign(() => {
        settings.isDraining = true;
        return { hasDrained: true };
      }),
    },
  },
});
const worker = createMachine({
  initial: 'idle',
  states: {
    idle: { on: { JOB: [{ guard: () => settings.isDraining, target: 'dropped' }, { target: 'done' }] } },
    dropped: {},
    done: {},
  },
});

export default defineSystem({
  roles: { worker: { machine: worker, spontaneous: [{ type: 'JOB' }] }, admin: { machine: admin } },
  properties: { kept: always(({ worker: [each] }) => !each.matches('dropped')) },
});
