// The coordinator sends COMMIT only once, and a child that has restarted waits for it without a timer. (Model-
// written.)
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    leg: ({ redraw }) =>
      redraw(({ COMMITTING }) => {
        delete COMMITTING.on.RESEND;
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        delete PREPARED.states.waiting.on.RESTART;
      }),
  },
});
