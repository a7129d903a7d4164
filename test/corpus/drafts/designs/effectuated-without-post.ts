/** A child that reads COMMIT notes that it is done, and never posts. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ machine }) =>
      redraw(machine, (s) => {
        s.PREPARED.states.reading.on['READ.COMMIT'] = '#child.EFFECTUATED';
      }),
  },
});
