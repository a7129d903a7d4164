// A leg counts a child as a vote if only the log kept it from promising. That child holds nothing. (Model-written.)
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    leg: ({ redraw }) =>
      redraw(({ ASKED }) => {
        ASKED.on.PREPARE_FAILED = { guard: ({ event }) => event.reason === 'LOG_UNREACHABLE', target: 'VOTED' };
      }),
  },
});
