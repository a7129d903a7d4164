/** Wrong: the organization says that it is at work on the compensation, and the delegator takes that for its end. */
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
      redraw(({ budget }) => {
        budget.states.held.on.IN_PROGRESS = 'free';
      }),
  },
});
