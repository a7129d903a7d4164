// The first child takes a write of ABORT without an answer for a write that was refused, and posts. (Model-written.)
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    firstChild: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.casing.on['CAS.unknown'] = '#child.POST_DUE';
      }),
  },
});
