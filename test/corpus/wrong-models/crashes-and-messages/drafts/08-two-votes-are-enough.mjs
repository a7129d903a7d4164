// The coordinator commits once two children have voted. That is right for two children only. (Model-written.)
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  folds: { two_voted: { legs: 2, tags: ['voted'] } },
  machines: {
    head: ({ redraw }) =>
      redraw(({ COLLECTING }) => {
        COLLECTING.on['FOLD.two_voted'] = 'CHECKING';
      }),
  },
});
