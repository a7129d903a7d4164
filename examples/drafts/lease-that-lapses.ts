/** A lease as a lock service has it: one that is not extended lapses, and the child releases without asking the log. */
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    leg: ({ redraw }) =>
      redraw(({ VOTED }) => {
        VOTED.on.RESEND = { actions: outputs.send({ type: 'EXTEND' }) };
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.waiting.on.EXTEND = { actions: outputs.start('reservation') };
        PREPARED.states.waiting.on['TIMER.reservation'] = '#child.RELEASE_DUE';
      }),
  },
});
