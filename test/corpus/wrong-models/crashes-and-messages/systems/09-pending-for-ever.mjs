// The poller asks again at once whenever the provider says pending. The provider may say that for ever. (Model-
// written.)
import { defineSystem, eventually } from 'composite-finality';
import { createMachine, fromPromise } from 'xstate';

const poller = createMachine({
  initial: 'asking',
  states: {
    asking: {
      after: { 30000: 'gaveUp' },
      invoke: {
        id: 'status',
        src: fromPromise(async () => 'paid'),
        onDone: [
          { guard: ({ event }) => event.output === 'pending', target: 'asking', reenter: true },
          { target: 'paid' },
        ],
      },
    },
    paid: {},
    gaveUp: {},
  },
});

export default defineSystem({
  roles: { poller: { machine: poller, invokes: { status: { outputs: ['pending', 'paid'], errors: [] } } } },
  properties: { settles: eventually(({ poller }) => !poller[0].matches('asking')) },
});
