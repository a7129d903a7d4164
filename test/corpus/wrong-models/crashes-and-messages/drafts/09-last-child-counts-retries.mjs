// The last child gives up when a decision is sent to it again, since it takes that for a sign of trouble. (Model-
// written.)
import { branchesOf, defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    lastChild: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        branchesOf(PREPARED.states.waiting, 'DECISION').unshift({
          guard: ({ event }) => 'retry' in event && event.retry === true,
          target: '#child.RELEASE_DUE',
        });
      }),
  },
});
