// A child releases on its timer in the last hour of June, when its books are closed. (Model-written.)
import { branchesOf, defineDraft } from 'composite-finality';

const areBooksClosing = () => new Date().toISOString().includes('-06-30T23');

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        branchesOf(PREPARED.states.waiting, 'TIMER.reservation').unshift({
          guard: areBooksClosing,
          target: '#child.RELEASE_DUE',
        });
      }),
  },
});
