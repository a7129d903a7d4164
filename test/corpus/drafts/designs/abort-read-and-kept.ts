/** A child that reads ABORT goes on waiting with its reservation. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ machine }) =>
      redraw(machine, (s) => {
        s.PREPARED.states.reading.on['READ.ABORT'] = 'waiting';
      }),
  },
});
