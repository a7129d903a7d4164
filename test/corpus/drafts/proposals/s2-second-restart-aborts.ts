// A prepared child that restarts for the second time tries to write ABORT at once, and follows the log.
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: { child: ({ redraw }) => redraw(({ PREPARED }, chart) => {
    chart.context.restarts = 0;
    PREPARED.states.waiting.on.RESTART = [
      { guard: ({ context }) => context.restarts >= 1, target: 'casing', actions: [outputs.resume('reservation')] },
      { actions: [assign(() => ({ restarts: 1 })), outputs.resume('reservation')] },
    ];
  }) },
});
