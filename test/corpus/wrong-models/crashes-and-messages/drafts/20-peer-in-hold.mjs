// A child in HOLD releases when a peer says that it is in HOLD too. That peer may reach the log later, and post.
// (Model-written.)
import { always, defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  properties: {
    together: always(
      ({ child }) =>
        !(child.some((each) => each.matches('EFFECTUATED')) && child.some((each) => each.matches('RELEASED'))),
    ),
  },
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        const { HOLD } = PREPARED.states;
        HOLD.entry.push(outputs.sendTo('child', { type: 'STUCK' }));
        HOLD.on.STUCK = '#child.RELEASE_DUE';
      }),
  },
});
