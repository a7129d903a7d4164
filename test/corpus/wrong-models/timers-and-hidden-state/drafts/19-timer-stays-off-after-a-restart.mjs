// A child does not resume its TTL after a restart, and relies on the coordinator. (Model-written.)
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        delete PREPARED.states.waiting.on.RESTART;
      }),
  },
});
