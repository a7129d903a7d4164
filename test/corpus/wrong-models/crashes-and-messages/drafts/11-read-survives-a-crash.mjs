// A child stays in its reading state over a crash, and waits for an answer that never comes. (Model-written.)
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.reading.on.CRASH = {};
      }),
  },
});
