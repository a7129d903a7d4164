// A child takes a second revocation of its handle for an order to release, while it still waits for the log. (Model-
// written.)
import { branchesOf, defineDraft } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }, chart) => {
        chart.context.wasRevoked = false;
        branchesOf(PREPARED.states.waiting, 'REVOKED')[0].actions.push(assign({ wasRevoked: true }));
        PREPARED.states.HOLD.on.REVOKED = { guard: ({ context }) => context.wasRevoked, target: '#child.RELEASE_DUE' };
      }),
  },
});
