// An operator who is asked for ABORT writes COMMIT. (Model-written.)
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    operator: ({ redraw }) =>
      redraw(({ IDLE }) => {
        IDLE.on.INTERVENE = { target: 'WRITING', actions: outputs.call({ operation: 'cas', value: 'COMMIT' }) };
      }),
  },
});
