// A coordinator in doubt repeats its write, without reading first.
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: { head: ({ redraw }) => redraw(({ IN_DOUBT }) => {
    IN_DOUBT.states.about_COMMIT.on['TIMER.retry'] = '#head.CHECKING';
    IN_DOUBT.states.about_ABORT.on['TIMER.retry'] = '#head.ABORTING';
  }) },
});
