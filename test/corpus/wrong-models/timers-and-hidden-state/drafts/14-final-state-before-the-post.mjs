// A child that reads COMMIT goes to a final state, and means to post on a timer from there. A machine that is done
// takes no more events. (Model-written.)
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw((states, chart) => {
        states.PREPARED.states.reading.on['READ.COMMIT'] = '#child.DONE';
        states.DONE = { type: 'final', entry: [outputs.start('settle')] };
        chart.on['TIMER.settle'] = { actions: outputs.observe({ type: 'posted' }) };
      }),
  },
});
