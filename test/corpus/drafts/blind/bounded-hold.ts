/** The maximum HOLD duration is enforced: a child that has been in HOLD that long releases. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.HOLD.on['TIMER.hold_limit'] = '#child.RELEASE_DUE';
      }),
  },
});
