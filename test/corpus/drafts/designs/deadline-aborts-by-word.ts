/** At the deadline the coordinator tells everybody ABORT, and writes it nowhere. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ machine }) =>
      redraw(machine, (s) => {
        s.COLLECTING.on['TIMER.deadline'] = 'ABORTED';
      }),
  },
});
