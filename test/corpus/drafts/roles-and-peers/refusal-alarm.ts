// Written by a language model for a blind trial.
// Change: a child that refuses its act tells its peers, and a waiting peer tries to write ABORT at once.
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ REJECTED, PREPARED }) => {
        REJECTED.states.refusing.entry.push(outputs.sendTo('child', { type: 'PEER_REFUSED' }));
        PREPARED.states.waiting.on.PEER_REFUSED = 'casing';
      }),
  },
});
