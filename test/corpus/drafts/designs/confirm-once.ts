/** Try, confirm, cancel: a confirmation is sent once, and the participants have no timer. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  rules: { onReservationTimer: 'ignore' },
  machines: {
    head: ({ machine }) =>
      redraw(machine, (s) => {
        delete s.COMMITTED.on['TIMER.redrive'];
      }),
  },
});
