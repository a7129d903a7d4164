// The coordinator gives up waiting for its write, reads an empty log and tells the children ABORT. The write is only
// slow. (Model-written.)
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference+decision_trust=relay',
  timers: { write: { ttls: 0.25 } },
  machines: {
    head: ({ redraw }) =>
      redraw((states) => {
        states.COMMITTING.entry.push(outputs.start('write'));
        states.COMMITTING.exit.push(outputs.disarm('write'));
        states.COMMITTING.on['TIMER.write'] = 'LOOKING';
        states.LOOKING = {
          entry: [outputs.call({ operation: 'read' })],
          on: {
            'READ.COMMIT': 'COMMITTED',
            'READ.ABORT': 'ABORTED',
            'READ.EMPTY': 'ABORTED',
            'READ.unknown': 'IN_DOUBT.about_COMMIT',
            CRASH: 'DOWN',
          },
        };
      }),
  },
});
