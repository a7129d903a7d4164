// The coordinator gives up waiting for its COMMIT and writes ABORT. It takes the late answer to the first write for
// the answer to the second. (Model-written.)
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference+decision_trust=relay',
  machines: {
    head: ({ redraw }) =>
      redraw(({ COMMITTING }) => {
        COMMITTING.entry.push(outputs.start('write'));
        COMMITTING.exit.push(outputs.disarm('write'));
        COMMITTING.on['TIMER.write'] = 'ABORTING';
      }),
  },
});
