/**
 * A wrong draft, written by a language model. A child that cannot post tells its peers, and a peer that has not posted yet
 * releases. With three children and a legal stop, that breaks Theorem 1.
 */
import { defineDraft, outputs } from 'composite-finality';
export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED, CANNOT_POST }) => {
        CANNOT_POST.entry.push(outputs.sendTo('child', { type: 'I_CANNOT' }));
        PREPARED.states.waiting.on.I_CANNOT = '#child.RELEASE_DUE';
      }),
  },
});
