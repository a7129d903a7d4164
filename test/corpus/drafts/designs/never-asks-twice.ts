/** The coordinator asks for each vote once; who does not answer is waited for until the deadline. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ machine }) =>
      redraw(machine, (s) => {
        delete s.COLLECTING.on['TIMER.resend'];
      }),
  },
});
