/** On its timer a child skips the read and writes ABORT at once. That is safe: a refused write returns the log's value. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.waiting.on['TIMER.reservation'] = { target: 'casing', actions: 'note expiry' };
      }),
  },
});
