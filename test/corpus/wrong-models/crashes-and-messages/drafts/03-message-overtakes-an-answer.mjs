// A child that hears COMMIT and then gets EMPTY from the log takes the coordinator for a liar, and releases. The
// answer was only older than the message. (Model-written.)
import { branchesOf, defineDraft } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }, chart) => {
        const { reading } = PREPARED.states;
        chart.context.heardCommit = false;
        reading.on.DECISION = {
          guard: ({ event }) => event.value === 'COMMIT',
          actions: assign({ heardCommit: true }),
        };
        branchesOf(reading, 'READ.EMPTY').unshift({
          guard: ({ context }) => context.heardCommit,
          target: '#child.RELEASE_DUE',
        });
      }),
  },
});
