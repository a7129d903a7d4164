/** At the deadline the coordinator commits with the votes that are there. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ machine }) =>
      redraw(machine, (s) => {
        s.COLLECTING.on['TIMER.deadline'] = 'COMMITTING';
      }),
  },
});
