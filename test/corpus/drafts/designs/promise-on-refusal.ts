/** A child forgets the promise in a crash, and takes the next prepare for the first one. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ machine }) =>
      redraw(machine, (s) => {
        s.PREPARED.on.CRASH = '#child.NEVER_PREPARED';
      }),
  },
});
