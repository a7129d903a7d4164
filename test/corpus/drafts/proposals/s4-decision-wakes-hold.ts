// A child in HOLD that hears a decision reads the log at once, instead of waiting for its retry timer.
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: { child: ({ redraw }) => redraw(({ PREPARED }) => {
    PREPARED.states.HOLD.states.waiting.on.DECISION = 'reading';
  }) },
});
