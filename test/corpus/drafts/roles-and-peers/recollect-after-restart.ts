// Written by a language model for a blind trial.
// Change: a restarted coordinator that finds the log empty asks for the votes again, instead of writing ABORT.
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ redraw }) =>
      redraw(({ RECOVERING }) => {
        RECOVERING.states.reading.on['READ.EMPTY'] = '#head.COLLECTING';
      }),
  },
});
