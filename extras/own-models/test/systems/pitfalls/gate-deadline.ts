// Each retry (400 ms) starts the deadline (1,500 ms) anew, so nobody is alerted about a silent organization.
import { branchesOf, defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'gate-reference',
  machines: {
    delegator: ({ redraw }) =>
      redraw(({ obligation }) => {
        for (const branch of branchesOf(obligation.states.open, 'TIMER.retry'))
          branch.actions.push(outputs.start('deadline'));
      }),
  },
});
