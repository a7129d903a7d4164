// The budget is free once the task is canceled and the request for compensation is in the outbox, which keeps retrying.
import { defineDraft, outputs } from 'composite-finality';
import { stateIn } from 'xstate';

export default defineDraft({
  extends: 'gate-reference',
  machines: {
    delegator: ({ redraw }) =>
      redraw(({ budget }) => {
        const { held } = budget.states;
        budget.states.lent = { entry: [outputs.observe({ type: 'budget.released' })] };
        held.always = [
          { guard: stateIn({ task: { ended: 'canceled' }, obligation: 'open' }), target: 'lent' },
          held.always,
        ];
      }),
  },
});
