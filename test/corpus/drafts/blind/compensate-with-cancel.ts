/**
 * The delegator asks for compensation together with its cancel, as the reference does, and the acknowledgement frees the budget
 * even if the task still works. A working organization answers only if it has nothing to reverse so far.
 */
import { branchesOf, defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'gate-reference',
  machines: {
    organization: ({ redraw }) =>
      redraw(({ working }) => {
        for (const { actions } of branchesOf(working, 'COMPENSATE'))
          actions.push(outputs.send({ type: 'REVERSED_SO_FAR' }));
      }),
    delegator: ({ redraw }) =>
      redraw(({ budget }) => {
        budget.states.held.on.REVERSED_SO_FAR = 'free';
      }),
  },
});
