// A child in HOLD releases after three more reads have failed. One outage can last that long. (Model-written.)
import { defineDraft } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }, chart) => {
        chart.context.failures = 0;
        PREPARED.states.HOLD.states.reading.on['READ.unknown'] = [
          {
            guard: ({ context }) => context.failures < 2,
            target: 'waiting',
            actions: assign(({ context }) => ({ failures: context.failures + 1 })),
          },
          { target: '#child.RELEASE_DUE' },
        ];
      }),
  },
});
