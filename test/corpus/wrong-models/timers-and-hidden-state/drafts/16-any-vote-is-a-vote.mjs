// A leg takes every answer that carries a `vote` for a promise, also a refusal. (Model-written.)
import { branchesOf, defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    leg: ({ redraw }) =>
      redraw(({ ASKED }) => {
        branchesOf(ASKED, 'VOTE.REJECTED').unshift({ guard: ({ event }) => 'vote' in event, target: 'VOTED' });
      }),
  },
});
