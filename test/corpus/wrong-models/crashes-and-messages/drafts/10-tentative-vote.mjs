// A child sends a tentative vote before it has read the log. The leg does not look at that field, and counts the vote.
// (Model-written.)
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARING }) => {
        PREPARING.entry.unshift(outputs.send({ type: 'VOTE', vote: 'PREPARED', tentative: true }));
      }),
    leg: ({ redraw }) =>
      redraw(({ VOTED }) => {
        VOTED.on.RESEND = {};
      }),
  },
});
