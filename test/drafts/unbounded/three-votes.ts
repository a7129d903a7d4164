/** Wrong from four children on: three votes are enough to commit. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  folds: { three: { legs: 3, tags: ['voted'] } },
  machines: {
    head: ({ redraw }) =>
      redraw(({ COLLECTING }) => {
        COLLECTING.on['FOLD.three'] = 'CHECKING';
      }),
  },
});
