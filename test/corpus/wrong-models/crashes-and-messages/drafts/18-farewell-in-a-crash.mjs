// A child that crashes tells its leg so, and the leg lets it go. The coordinator may have committed by then. (Model-
// written.)
import { branchesOf, defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        branchesOf(PREPARED, 'CRASH')[0].actions.push(outputs.send({ type: 'GOING_DOWN' }));
        PREPARED.on.LET_GO = '#child.RELEASE_DUE';
      }),
    leg: ({ redraw }) =>
      redraw(({ VOTED }) => {
        VOTED.on.GOING_DOWN = { actions: outputs.send({ type: 'LET_GO' }) };
      }),
  },
});
