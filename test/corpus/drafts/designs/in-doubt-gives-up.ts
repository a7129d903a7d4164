/** A coordinator that does not know whether its COMMIT was written takes it for aborted. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ machine }) =>
      redraw(machine, (s) => {
        s.IN_DOUBT.states.about_COMMIT.on['TIMER.retry'] = '#head.ABORTED';
      }),
  },
});
