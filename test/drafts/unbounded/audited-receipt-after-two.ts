/**
 * A wrong draft, written by a language model. The coordinator issues its receipt once two children have posted, and tells an
 * auditor. With three children, the receipt is false.
 */
import { defineDraft, outputs } from 'composite-finality';
import { createMachine } from 'xstate';
export default defineDraft({
  extends: 'reference',
  roles: { auditor: { machine: createMachine({ on: { CLOSED: {} } }) } },
  network: { calls: ['auditor'] },
  folds: { two_posted: { legs: 2, tags: ['effectuated'] } },
  machines: {
    head: ({ redraw }) =>
      redraw(({ COMMITTED, EFFECTUATED }) => {
        COMMITTED.on['FOLD.two_posted'] = {
          target: 'EFFECTUATED',
          actions: [outputs.observe({ type: 'receipt', state: 'EFFECTUATED' })],
        };
        EFFECTUATED.entry.push(outputs.sendTo('auditor', { type: 'CLOSED' }));
      }),
  },
});
