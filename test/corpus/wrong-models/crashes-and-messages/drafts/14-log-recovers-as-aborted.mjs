// A log that restarts marks its decision as aborted, and observes nothing of that. (Model-written.)
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    log: ({ redraw }) =>
      redraw(({ COMMIT }) => {
        COMMIT.on.CRASH = 'ABORT';
      }),
  },
});
