// A child gives its promise up if its store is down when the coordinator asks again. The coordinator may count the
// first vote. (Model-written.)
import { branchesOf, defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        branchesOf(PREPARED, 'PREPARE').unshift({
          guard: ({ event }) => 'retry' in event && event.verification === 'EF-081',
          target: '#child.RELEASE_DUE',
        });
      }),
  },
});
