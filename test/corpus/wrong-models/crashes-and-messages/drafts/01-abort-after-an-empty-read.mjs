// After a restart the coordinator takes an empty log for ABORT, and children obey its messages. The write that it sent
// before the crash may still land. (Model-written.)
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference+decision_trust=relay',
  machines: {
    head: ({ redraw }) =>
      redraw(({ RECOVERING }) => {
        RECOVERING.states.reading.on['READ.EMPTY'] = '#head.ABORTED';
      }),
  },
});
