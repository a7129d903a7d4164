// A child may withdraw while its vote has not been counted. A coordinator that restarts collects anew, and counts the
// old vote. (Model-written.)
import { branchesOf, defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ redraw }) =>
      redraw(({ RECOVERING }) => {
        RECOVERING.states.reading.on['READ.EMPTY'] = '#head.COLLECTING';
      }),
    leg: ({ redraw }) =>
      redraw((states) => {
        states.ASKED.on.WITHDRAW = { target: 'WITHDRAWN', actions: outputs.send({ type: 'LEAVE' }) };
        states.WITHDRAWN = {};
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED, PREPARING }) => {
        branchesOf(PREPARING, 'READ.EMPTY').at(-1).actions.push(outputs.start('regret'));
        PREPARED.on['TIMER.regret'] = { actions: outputs.send({ type: 'WITHDRAW' }) };
        PREPARED.on.LEAVE = '#child.RELEASE_DUE';
      }),
  },
});
