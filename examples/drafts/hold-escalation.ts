/** A child that stays in HOLD calls an operator once more, on a timer of its own. It keeps its reservation. */
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  timers: { escalation: { ttls: 0.6 } },
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        const { HOLD } = PREPARED.states;
        HOLD.entry.push(outputs.start('escalation'));
        HOLD.exit.push(outputs.disarm('escalation'));
        HOLD.on['TIMER.escalation'] = { actions: outputs.observe({ type: 'alert', code: 'HOLD_LIMIT' }) };
      }),
  },
});
