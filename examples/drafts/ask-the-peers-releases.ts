/** A child in HOLD releases when another child answers that it still waits, although COMMIT may be recorded. */
import { defineDraft, outputs } from 'composite-finality';
import peers from './ask-the-peers.ts';

export default defineDraft({
  ...peers,
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        const { HOLD } = PREPARED.states;
        HOLD.entry.push(outputs.sendTo('child', { type: 'WHO_KNOWS' }));
        PREPARED.on.WHO_KNOWS = { actions: outputs.reply({ type: 'WAITING' }) };
        HOLD.on.WAITING = '#child.RELEASE_DUE';
      }),
  },
});
