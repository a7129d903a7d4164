// A child in HOLD releases after 5,000 failed reads, which it counts in a variable of the file. (Model-written.)
import { branchesOf, defineDraft } from 'composite-finality';

let failedReads = 0;

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        branchesOf(PREPARED.states.HOLD.states.reading, 'READ.unknown').unshift({
          guard: () => ++failedReads > 5000,
          target: '#child.RELEASE_DUE',
        });
      }),
  },
});
