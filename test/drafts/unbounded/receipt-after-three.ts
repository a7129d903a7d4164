/**
 * A wrong draft, written by a language model. The coordinator issues its receipt once three children have posted. With four
 * children, the receipt is false.
 */
import { defineDraft, outputs } from 'composite-finality';
export default defineDraft({
  extends: 'reference',
  folds: { three_posted: { legs: 3, tags: ['effectuated'] } },
  machines: {
    head: ({ redraw }) =>
      redraw(({ COMMITTED }) => {
        COMMITTED.on['FOLD.three_posted'] = {
          target: 'EFFECTUATED',
          actions: [outputs.observe({ type: 'receipt', state: 'EFFECTUATED' })],
        };
      }),
  },
});
