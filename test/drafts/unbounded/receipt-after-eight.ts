/**
 * A wrong draft, written by a language model. The coordinator issues its receipt once eight children have posted. With nine
 * children, the receipt is false.
 */
import { defineDraft, outputs } from 'composite-finality';
export default defineDraft({
  extends: 'reference',
  folds: { eight_posted: { legs: 8, tags: ['effectuated'] } },
  machines: {
    head: ({ redraw }) =>
      redraw(({ COMMITTED }) => {
        COMMITTED.on['FOLD.eight_posted'] = {
          target: 'EFFECTUATED',
          actions: [outputs.observe({ type: 'receipt', state: 'EFFECTUATED' })],
        };
      }),
  },
});
