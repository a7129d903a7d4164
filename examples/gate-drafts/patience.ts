/** If the organization stays silent long after its deadline, a person takes over. The budget stays held. */
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'gate-reference',
  timers: { patience: 2_000 },
  machines: {
    delegator: ({ redraw }) =>
      redraw(({ obligation }) => {
        const unconfirmed = obligation.states.open.states.compensation_unconfirmed;
        unconfirmed.entry.push(outputs.start('patience'));
        unconfirmed.exit.push(outputs.disarm('patience'));
        unconfirmed.on.RESTART = { actions: [outputs.resume('retry'), outputs.resume('patience')] };
        unconfirmed.on['TIMER.patience'] = 'escalated';
      }),
  },
});
