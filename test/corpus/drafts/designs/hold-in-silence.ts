/** A child that cannot reach the log waits, and calls no operator. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ machine }) =>
      redraw(machine, (s) => {
        s.PREPARED.states.HOLD.entry = s.PREPARED.states.HOLD.entry.filter(
          (each: { params?: { observation?: { type?: string } } }) => each.params?.observation?.type !== 'alert',
        );
      }),
  },
});
