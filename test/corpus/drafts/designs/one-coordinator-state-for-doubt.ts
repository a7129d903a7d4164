/** A coordinator in doubt about an ABORT writes it once more, instead of reading first. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ machine }) =>
      redraw(machine, (s) => {
        s.IN_DOUBT.states.about_ABORT.on['TIMER.retry'] = '#head.ABORTING';
      }),
  },
});
