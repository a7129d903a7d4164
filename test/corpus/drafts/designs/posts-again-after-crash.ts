/** A child that has posted comes back from a crash with its reservation, and posts again. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ machine }) =>
      redraw(machine, (s) => {
        s.EFFECTUATED.on.CRASH = '#child.PREPARED';
      }),
  },
});
