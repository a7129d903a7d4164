/** The read-only vote, with a coordinator that commits on it at once, as if there were no other child to wait for. */
import { defineDraft } from 'composite-finality';
import readOnly from './read-only-vote.ts';

export default defineDraft({
  extends: 'reference',
  folds: { any_read_only: { legs: 'some', tags: ['read_only'] } },
  machines: {
    ...readOnly.machines,
    head: ({ redraw }) =>
      redraw(({ COLLECTING }) => {
        COLLECTING.on['FOLD.any_read_only'] = 'CHECKING';
      }),
  },
});
