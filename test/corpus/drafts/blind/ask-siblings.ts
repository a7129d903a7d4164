/** A child in HOLD asks its siblings, and follows one that has posted or released, without reading the log itself. */
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  /** All but `proof`, which wants each child to ask the log itself. */
  claims: ['atomicity', 'closure', 'decision', 'promises', 'effects', 'receipts', 'recovery'],
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED, EFFECTUATED, RELEASED }) => {
        const { HOLD } = PREPARED.states;
        HOLD.entry.push(outputs.sendTo('child', { type: 'HOW_DID_IT_END' }));
        EFFECTUATED.on.HOW_DID_IT_END = { actions: outputs.reply({ type: 'I_POSTED' }) };
        RELEASED.on.HOW_DID_IT_END = { actions: outputs.reply({ type: 'I_RELEASED' }) };
        HOLD.on.I_POSTED = '#child.POST_DUE';
        HOLD.on.I_RELEASED = '#child.RELEASE_DUE';
      }),
  },
});
