// The coordinator pauses a child for an audit, and lets it go on once. A child accepts two pauses, so a repeated PAUSE
// stops it for good. (Model-written.)
import { branchesOf, defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: {
    leg: ({ redraw }) =>
      redraw((states, chart) => {
        chart.context = { audited: false };
        branchesOf(states.ASKED, 'VOTE.PREPARED')[0].actions.push(outputs.send({ type: 'PAUSE' }));
        chart.on.PAUSED = {
          guard: ({ context }) => !context.audited,
          actions: [assign({ audited: true }), outputs.send({ type: 'GO_ON' })],
        };
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }, chart) => {
        chart.context.pauses = 0;
        PREPARED.states.waiting.on.PAUSE = {
          guard: ({ context }) => context.pauses < 2,
          target: 'paused',
          actions: [assign(({ context }) => ({ pauses: context.pauses + 1 })), outputs.send({ type: 'PAUSED' })],
        };
        PREPARED.states.paused = { on: { GO_ON: 'reading' } };
      }),
  },
});
