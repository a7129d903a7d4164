/** A saga that is not done in time turns back. A call whose outcome is unknown is still followed up. */
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'saga-reference',
  /** The prover does not take sagas. */
  acceptWarnings: ['lost-proof'],
  timers: { deadline: 500 },
  machines: {
    orchestrator: ({ redraw }) =>
      redraw(({ open }) => {
        const { forward } = open.states;
        forward.entry.push(outputs.start('deadline'));
        forward.exit.push(outputs.disarm('deadline'));
        forward.on['TIMER.deadline'] = 'compensating';
      }),
  },
});
