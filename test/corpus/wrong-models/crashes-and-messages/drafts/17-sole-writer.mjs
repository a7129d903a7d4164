// A coordinator whose ABORT is refused goes on as if it had won, since it believes that nobody else writes COMMIT. A
// second coordinator does. (Model-written.)
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference+decision_trust=relay',
  machines: {
    head: ({ redraw }) =>
      redraw(({ ABORTING }) => {
        ABORTING.on['CAS.refused.COMMIT'] = 'ABORTED';
      }),
  },
});
