// After 2,500 rows an import queues its last steps in a Set, in the wrong order. (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const importer = createMachine({
  context: { rows: 0, steps: new Set() },
  initial: 'reading',
  states: {
    reading: {
      on: {
        ROW: [
          {
            guard: ({ context }) => context.rows < 2500,
            actions: assign(({ context }) => ({ rows: context.rows + 1 })),
          },
          { target: 'done', actions: assign({ steps: new Set(['publish', 'check']) }) },
        ],
      },
    },
    done: {},
  },
});

export default defineSystem({
  roles: { importer: { machine: importer, spontaneous: [{ type: 'ROW' }] } },
  properties: { checkedFirst: always(({ importer: [{ context }] }) => [...context.steps][0] !== 'publish') },
});
