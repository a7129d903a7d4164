// Circuit breaker: in its second stay in HOLD, a child whose retry fails stops asking the log and calls an operator.
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: { child: ({ redraw }) => redraw(({ PREPARED }, chart) => {
    chart.context.holds = 0;
    const { HOLD } = PREPARED.states;
    HOLD.entry.push(assign(({ context }) => ({ holds: Math.min(context.holds + 1, 2) })));
    HOLD.states.parked = { entry: [outputs.observe({ type: 'alert', code: 'HOLD_LIMIT' })] };
    HOLD.states.reading.on['READ.unknown'] = [
      { guard: ({ context }) => context.holds >= 2, target: 'parked' },
      { target: 'waiting' },
    ];
  }) },
});
