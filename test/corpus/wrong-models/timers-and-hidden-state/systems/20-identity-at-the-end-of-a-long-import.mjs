// After 2,500 rows an import skips the save if its options are still the default object. (Model-written.)
import { always, defineSystem } from 'composite-finality';
import { assign, createMachine } from 'xstate';

const DEFAULTS = { dryRun: false };

const importer = createMachine({
  context: { rows: 0, options: DEFAULTS },
  initial: 'reading',
  states: {
    reading: {
      on: {
        ROW: [
          {
            guard: ({ context }) => context.rows < 2500,
            actions: assign(({ context }) => ({ rows: context.rows + 1 })),
          },
          { guard: ({ context }) => context.options === DEFAULTS, target: 'skipped' },
          { target: 'saved' },
        ],
      },
    },
    skipped: {},
    saved: {},
  },
});

export default defineSystem({
  roles: { importer: { machine: importer, spontaneous: [{ type: 'ROW' }] } },
  properties: { saved: always(({ importer: [each] }) => !each.matches('skipped')) },
});
