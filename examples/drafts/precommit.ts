/** The middle round of three-phase commit: the coordinator writes COMMIT only once every child has acknowledged PRECOMMIT. */
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  folds: { acknowledged: { legs: 'all', tags: ['acknowledged'] } },
  machines: {
    head: ({ redraw }) =>
      redraw(({ COLLECTING }) => {
        COLLECTING.initial = 'voting';
        COLLECTING.states.voting = { on: { 'FOLD.ready_to_commit': 'announcing' } };
        COLLECTING.states.announcing = { entry: [outputs.tell('ANNOUNCE')] };
        delete COLLECTING.on['FOLD.ready_to_commit'];
        COLLECTING.on['FOLD.acknowledged'] = 'CHECKING';
      }),
    leg: ({ redraw }) =>
      redraw((states) => {
        const announce = outputs.send({ type: 'PRECOMMIT' });
        states.VOTED.on.ANNOUNCE = { target: 'ANNOUNCED', actions: announce };
        states.ANNOUNCED = { tags: ['voted'], on: { RESEND: { actions: announce }, ACK: 'ACKNOWLEDGED' } };
        states.ACKNOWLEDGED = { tags: ['voted', 'acknowledged'] };
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.on.PRECOMMIT = { actions: outputs.send({ type: 'ACK' }) };
      }),
  },
});
