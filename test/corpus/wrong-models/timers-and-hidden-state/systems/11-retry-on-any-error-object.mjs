// A checkout charges again if the promise fails with an Error, although the first charge may have gone through.
// (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine, fromPromise } from 'xstate';

const checkout = createMachine({
  context: { charges: 0 },
  initial: 'charging',
  states: {
    charging: {
      entry: assign(({ context }) => ({ charges: context.charges + 1 })),
      invoke: {
        src: fromPromise(() => Promise.reject(new Error('timeout'))),
        onDone: 'paid',
        onError: [
          {
            guard: ({ context, event }) => event.error instanceof Error && context.charges < 2,
            target: 'charging',
            reenter: true,
          },
          { target: 'failed' },
        ],
      },
    },
    paid: {},
    failed: {},
  },
});

export default defineSystem({
  roles: { checkout: { machine: checkout } },
  properties: { once: always(({ checkout: [{ context }] }) => context.charges <= 1) },
});
