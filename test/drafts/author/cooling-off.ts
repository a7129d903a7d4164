// Once nothing is owed, the budget stays reserved for a settling period. This only ever frees it later than the reference does.
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'gate-reference',
  // Nothing becomes owed while the budget settles, so the timer's second branch is only a safeguard.
  unreachable: { delegator: ['TIMER.settle'] },
  machines: {
    delegator: ({ redraw }) =>
      redraw(({ budget }) => {
        budget.states.held.always = { guard: 'nothing is owed', target: 'settling' };
        budget.states.settling = {
          entry: [outputs.start('settle')],
          on: {
            'TIMER.settle': [{ guard: 'nothing is owed', target: 'free' }, { target: 'held' }],
            RESTART: { actions: outputs.resume('settle') },
          },
        };
      }),
  },
});
