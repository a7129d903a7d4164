// A child releases once two operators have asked for it, and the only operator asks once. The child counts a repeated
// message twice. (Model-written.)
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: {
    operator: ({ redraw }) =>
      redraw((states) => {
        states.IDLE.on.INTERVENE = { target: 'ASKED', actions: outputs.send({ type: 'PLEASE_RELEASE' }) };
        states.ASKED = {};
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }, chart) => {
        chart.context.wasAsked = false;
        PREPARED.on.PLEASE_RELEASE = [
          { guard: ({ context }) => context.wasAsked, target: '#child.RELEASE_DUE' },
          { actions: assign({ wasAsked: true }) },
        ];
      }),
  },
});
