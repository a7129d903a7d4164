// The coordinator waits a moment before it commits, and goes on with that after a crash. A leg that crashes in this
// moment lets its child go. (Model-written.)
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ redraw }) =>
      redraw((states) => {
        states.COLLECTING.on['FOLD.ready_to_commit'] = 'COOLING';
        states.COOLING = {
          entry: [outputs.tell('COOL'), outputs.start('cooling')],
          exit: [outputs.tell('COOLED')],
          on: { 'TIMER.cooling': 'CHECKING', RESTART: { actions: outputs.start('cooling') } },
        };
      }),
    leg: ({ redraw }) =>
      redraw((states) => {
        states.VOTED.on.COOL = 'COOLING';
        states.COOLING = {
          tags: ['voted'],
          on: { COOLED: 'VOTED', CRASH: { target: 'IDLE', actions: outputs.send({ type: 'LET_GO' }) } },
        };
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.on.LET_GO = '#child.RELEASE_DUE';
      }),
  },
});
