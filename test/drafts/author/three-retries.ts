// After three retries, a child in HOLD stops asking the log, and calls an operator.
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }, chart) => {
        chart.context.tries = 0;
        PREPARED.states.HOLD.states.waiting.on['TIMER.retry'] = [
          {
            guard: ({ context }) => context.tries < 3,
            target: 'reading',
            actions: assign(({ context }) => ({ tries: context.tries + 1 })),
          },
          { actions: outputs.observe({ type: 'alert', code: 'HOLD_LIMIT' }) },
        ];
      }),
  },
});
