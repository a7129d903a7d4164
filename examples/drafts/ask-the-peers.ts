/**
 * Cooperative termination: a child in HOLD asks the other children, and one that has posted says so. The answer is only a
 * hint to ask the log at once, so nothing rests on it.
 */
import { always, defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED, EFFECTUATED }) => {
        const { HOLD } = PREPARED.states;
        HOLD.entry.push(outputs.sendTo('child', { type: 'WHO_KNOWS' }));
        EFFECTUATED.on.WHO_KNOWS = { actions: outputs.reply({ type: 'POSTED' }) };
        HOLD.states.waiting.on.POSTED = 'reading';
      }),
  },
  properties: {
    together: always(
      ({ child }) =>
        !(child.some((each) => each.matches('EFFECTUATED')) && child.some((each) => each.matches('RELEASED'))),
      'No child has released while another has posted.',
    ),
  },
});
