// At its deadline the coordinator waits for just one vote, and then commits. (Model-written.)
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  folds: { one_voted: { legs: 'some', tags: ['voted'] } },
  machines: {
    head: ({ redraw }) =>
      redraw((states) => {
        states.COLLECTING.on['TIMER.deadline'] = 'OVERDUE';
        states.OVERDUE = { on: { 'FOLD.one_voted': 'CHECKING', CRASH: 'DOWN' } };
      }),
  },
});
