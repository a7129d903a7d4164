// A child whose process has run for a day releases on its timer, so that it can be replaced. (Model-written.)
import { branchesOf, defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        branchesOf(PREPARED.states.waiting, 'TIMER.reservation').unshift({
          guard: () => process.uptime() > 86_400,
          target: '#child.RELEASE_DUE',
        });
      }),
  },
});
