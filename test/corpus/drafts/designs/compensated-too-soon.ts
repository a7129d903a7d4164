/** Saga: the act is called contained as soon as it is known to be split. */
import { defineDraft } from 'composite-finality';
import { redraw } from '../../../drafts/given/redraw.ts';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ machine }) =>
      redraw(machine, (s) => {
        s.COMMITTED.on['FOLD.all_settled'] = 'CONTAINED';
      }),
  },
});
