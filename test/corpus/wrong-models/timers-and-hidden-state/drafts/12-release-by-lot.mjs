// A child sheds load: on its timer it releases one reservation in 100,000, drawn by lot. (Model-written.)
import { randomInt } from 'node:crypto';
import { branchesOf, defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        branchesOf(PREPARED.states.waiting, 'TIMER.reservation').unshift({
          guard: () => randomInt(100_000) === 0,
          target: '#child.RELEASE_DUE',
        });
      }),
  },
});
