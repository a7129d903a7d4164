// A child releases on its timer once its contract has run out. It reads the time from a clock object that was made
// when the file was loaded. (Model-written.)
import { branchesOf, defineDraft } from 'composite-finality';

const clock = { now: Date.now };
const CONTRACT_ENDS = clock.now() + 86_400_000;

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        branchesOf(PREPARED.states.waiting, 'TIMER.reservation').unshift({
          guard: () => clock.now() > CONTRACT_ENDS,
          target: '#child.RELEASE_DUE',
        });
      }),
  },
});
