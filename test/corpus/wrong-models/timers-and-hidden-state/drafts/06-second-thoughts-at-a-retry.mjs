// A child takes a retry of the prepare as a chance to refuse after all. It has promised already. (Model-written.)
import { branchesOf, defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        branchesOf(PREPARED, 'PREPARE').unshift({
          guard: ({ event }) => 'retry' in event && event.act === 'refused',
          target: '#child.RELEASE_DUE',
        });
      }),
  },
});
