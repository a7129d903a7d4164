/** Children ignore what they are told, and find the decision in the log by their own timers. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ machine }) =>
      redraw(machine, (s) => {
        delete s.PREPARED.states.waiting.on.DECISION;
      }),
  },
});
