// After a restart an empty log refuses ABORT without a value until somebody commits. If the coordinator has chosen to
// abort, nobody ever does. (Model-written.)
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    log: ({ redraw }) =>
      redraw((states) => {
        states.CAUTIOUS = {
          on: { ...states.EMPTY.on, 'CAS.ABORT': { actions: outputs.answer('CAS.refused_no_value') } },
        };
        states.EMPTY.on.CRASH = 'CAUTIOUS';
      }),
  },
});
