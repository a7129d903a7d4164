/** Wrong: after a restart, nobody follows up a call that was on its way. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'saga-reference',
  machines: {
    journal: ({ redraw }) =>
      redraw((states) => {
        states.interrupted = {};
        states.called.on.RESTART = 'interrupted';
      }),
  },
});
