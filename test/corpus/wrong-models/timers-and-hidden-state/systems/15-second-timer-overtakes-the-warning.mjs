// A session warns before it closes. An error starts one more timer to close it, which no warning precedes.
// (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine, raise } from 'xstate';

const closeLater = raise({ type: 'CLOSE' }, { delay: 1000 });

const session = createMachine({
  context: { warned: false, closed: false, hasFailed: false },
  entry: [raise({ type: 'WARN' }, { delay: 990 }), closeLater],
  on: {
    ERROR: { guard: ({ context }) => !context.hasFailed, actions: [assign({ hasFailed: true }), closeLater] },
    WARN: { actions: assign({ warned: true }) },
    CLOSE: { actions: assign({ closed: true }) },
  },
});

export default defineSystem({
  roles: { session: { machine: session, faults: [{ type: 'ERROR' }] } },
  properties: { warned: always(({ session: [{ context }] }) => context.warned || !context.closed) },
});
