/** A child writes ABORT at once and releases whatever the log answers, although COMMIT may have come first. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.waiting.on['TIMER.reservation'] = { target: 'casing', actions: 'note expiry' };
        PREPARED.states.casing.on['CAS.refused.COMMIT'] = '#child.RELEASE_DUE';
      }),
  },
});
