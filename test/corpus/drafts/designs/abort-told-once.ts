/** ABORT is told once; who does not hear it finds it in the log when its reservation expires. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ machine }) =>
      redraw(machine, (s) => {
        delete s.ABORTED.on['TIMER.redrive'];
      }),
  },
});
