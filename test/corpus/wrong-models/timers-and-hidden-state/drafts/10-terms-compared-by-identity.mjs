// A child releases on its timer if the terms have changed, and compares them with `!==`. A repeated prepare stores an
// equal copy. (Model-written.)
import { branchesOf, defineDraft } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }, chart) => {
        chart.context.agreed = null;
        chart.context.offered = null;
        const agree = assign(() => {
          const terms = { price: 5 };
          return { agreed: terms, offered: terms };
        });
        PREPARED.entry.push(agree);
        branchesOf(PREPARED, 'PREPARE')[0].actions.push(assign(() => ({ offered: { price: 5 } })));
        branchesOf(PREPARED.states.waiting, 'TIMER.reservation').unshift({
          guard: ({ context }) => context.offered !== context.agreed,
          target: '#child.RELEASE_DUE',
        });
      }),
  },
});
