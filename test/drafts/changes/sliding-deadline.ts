/** Only its deadline ends the coordinator's waiting, and a fold starts that anew whenever all leases were renewed. */
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  folds: { renewed: { legs: 'all', tags: ['renewed'] } },
  machines: {
    head: ({ redraw }) =>
      redraw(({ COLLECTING }) => {
        COLLECTING.on['FOLD.ready_to_commit'] = {};
        COLLECTING.on['FOLD.renewed'] = { actions: [outputs.start('deadline'), outputs.tell('NEXT_ROUND')] };
      }),
    leg: ({ redraw }) =>
      redraw(({ VOTED }) => {
        VOTED.initial = 'due';
        VOTED.states.due = { on: { RESEND: { target: 'renewed', actions: outputs.send({ type: 'EXTEND' }) } } };
        VOTED.states.renewed = { tags: ['renewed'], on: { NEXT_ROUND: 'due' } };
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.waiting.on.EXTEND = { actions: outputs.start('reservation') };
      }),
  },
});
