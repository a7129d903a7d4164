// A worker drops jobs once its lease is an hour old, by the monotonic clock. (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { createMachine } from 'xstate';

const LEASE_ENDS = process.hrtime.bigint() + 3_600_000_000_000n;

const worker = createMachine({
  initial: 'idle',
  states: {
    idle: {
      on: { JOB: [{ guard: () => process.hrtime.bigint() > LEASE_ENDS, target: 'dropped' }, { target: 'done' }] },
    },
    dropped: {},
    done: {},
  },
});

export default defineSystem({
  roles: { worker: { machine: worker, spontaneous: [{ type: 'JOB' }] } },
  properties: { kept: always(({ worker: [each] }) => !each.matches('dropped')) },
});
