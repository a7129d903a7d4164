/** An organization that must first ask its own delegates says so, and the delegator gives it its whole time again. */
import { branchesOf, defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'gate-reference',
  machines: {
    organization: ({ redraw }) =>
      redraw(({ canceled }) => {
        for (const { guard, actions } of branchesOf(canceled, 'COMPENSATE'))
          if (guard === 'its delegates have to answer first') actions.push(outputs.send({ type: 'IN_PROGRESS' }));
      }),
    delegator: ({ redraw }) =>
      redraw(({ obligation }) => {
        const pending = obligation.states.open.states.revocation_pending_compensation;
        pending.on.IN_PROGRESS = { actions: outputs.start('deadline') };
      }),
  },
});
