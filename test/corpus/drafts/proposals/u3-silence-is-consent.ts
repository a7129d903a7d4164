// At its deadline the coordinator commits if some child has promised and none has refused.
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  folds: { some_voted: { legs: 'some', tags: ['voted'] } },
  machines: { head: ({ redraw }) => redraw((states) => {
    states.COLLECTING.on['TIMER.deadline'] = 'OVERDUE';
    states.OVERDUE = {
      entry: [outputs.start('grace')],
      exit: [outputs.disarm('grace')],
      on: {
        'FOLD.refused': { target: 'ABORTING', actions: ['note refusal'] },
        'FOLD.some_voted': 'CHECKING',
        'TIMER.grace': { target: 'ABORTING', actions: [{ type: 'note reason', params: { reason: 'DEADLINE' } }] },
        CRASH: '#head.DOWN',
      },
    };
  }) },
});
