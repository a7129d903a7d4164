/** A prepare that comes after the decision is accepted like any other. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ machine }) =>
      redraw(machine, (s) => {
        s.PREPARING.on['READ.ABORT'] = s.PREPARING.on['READ.EMPTY'];
      }),
  },
});
