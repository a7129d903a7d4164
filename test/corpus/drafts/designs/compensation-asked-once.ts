/** Saga: the request to compensate is sent once, whatever becomes of it. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ machine }) =>
      redraw(machine, (s) => {
        delete s.SPLIT.on['TIMER.redrive'];
      }),
  },
});
