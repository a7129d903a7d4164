// A child notes what it hears as the keys of an object. If a prepare comes after the decision, it believes that the
// coordinator has started over, and releases. (Model-written.)
import { branchesOf, defineDraft } from 'composite-finality';
import { assign } from 'xstate';

const note = (what) => assign(({ context }) => ({ heard: { ...context.heard, [what]: true } }));

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }, chart) => {
        chart.context.heard = {};
        branchesOf(PREPARED, 'PREPARE')[0].actions.push(note('prepare'));
        branchesOf(PREPARED.states.waiting, 'DECISION')[0].actions.push(note('decision'));
        branchesOf(PREPARED.states.reading, 'READ.COMMIT').unshift({
          guard: ({ context }) => Object.keys(context.heard).join() === 'decision,prepare',
          target: '#child.RELEASE_DUE',
        });
      }),
  },
});
