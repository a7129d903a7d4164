// An operator warns a child before it writes, and takes the warning back when the log has answered. A child that is
// warned releases on its timer. (Model-written.)
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    operator: ({ redraw }) =>
      redraw(({ WRITING }) => {
        WRITING.entry.push(outputs.send({ type: 'WARNING' }));
        WRITING.exit.push(outputs.send({ type: 'ALL_CLEAR' }));
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.waiting.on.WARNING = 'warned';
        PREPARED.states.warned = { on: { ALL_CLEAR: 'waiting', 'TIMER.reservation': '#child.RELEASE_DUE' } };
      }),
  },
});
