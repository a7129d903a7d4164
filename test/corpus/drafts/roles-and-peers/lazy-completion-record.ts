// Written by a language model for a blind trial.
// Change: a child flushes its record of a post a little later. A crash before that takes it back to its promise, and the log restores the outcome.
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ POST_DUE, EFFECTUATED }, chart) => {
        chart.context.unflushed = false;
        POST_DUE.entry.push(assign({ unflushed: true }));
        EFFECTUATED.entry.push(outputs.start('flush'));
        EFFECTUATED.on['TIMER.flush'] = { actions: assign({ unflushed: false }) };
        EFFECTUATED.on.CRASH = { guard: ({ context }) => context.unflushed === true, target: '#child.PREPARED.waiting', actions: assign({ unflushed: false }) };
      }),
  },
});
