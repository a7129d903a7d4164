/**
 * A wrong draft, written by a language model. The coordinator ends its work once three children have posted, and issues no receipt.
 * With four children, that breaks the draft's own rule.
 */
import { always, defineDraft } from 'composite-finality';
export default defineDraft({
  extends: 'reference',
  folds: { three_posted: { legs: 3, tags: ['effectuated'] } },
  machines: {
    head: ({ redraw }) =>
      redraw(({ COMMITTED }) => {
        COMMITTED.on['FOLD.three_posted'] = { target: 'EFFECTUATED' };
      }),
  },
  properties: {
    endsLast: always(
      ({ head, child }) =>
        !head.some((each) => each.matches('EFFECTUATED')) || child.every((each) => each.matches('EFFECTUATED')),
      'The coordinator ends only after every child has posted.',
    ),
  },
});
