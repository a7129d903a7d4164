// A repeated PREPARE shows that the vote was not counted, so a child in HOLD withdraws it: it votes no and releases.
import { defineDraft, outputs } from 'composite-finality';
import { assign } from 'xstate';

export default defineDraft({
  extends: 'reference',
  machines: { child: ({ redraw }) => redraw(({ PREPARED }) => {
    PREPARED.states.HOLD.on.PREPARE = { target: '#child.RELEASE_DUE', actions: [
      outputs.observe({ type: 'rejected', code: 'EF-040', handleUsable: false }),
      outputs.send({ type: 'VOTE', vote: 'REJECTED', code: 'EF-040' }),
    ] };
  }) },
});
