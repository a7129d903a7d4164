// A child that hears the decision while it reads goes back to waiting, and starts its TTL again. Repeated decisions
// keep it from ever taking an answer. (Model-written.)
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.reading.on.DECISION = { target: 'waiting', actions: outputs.start('reservation') };
      }),
  },
});
