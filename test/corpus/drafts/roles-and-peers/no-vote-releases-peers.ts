// Written by a language model for a blind trial.
// Change: a child copies its final no votes (act refused, handle used up) to its peers, and a waiting peer releases at once.
import { branchesOf, defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED, REJECTED, RELEASED, EFFECTUATED }) => {
        const copy = outputs.sendTo('child', { type: 'PEER_VOTED_NO' });
        REJECTED.states.refusing.entry.push(copy);
        for (const usedUp of [REJECTED, RELEASED, EFFECTUATED]) {
          for (const branch of branchesOf(usedUp, 'PREPARE')) branch.actions.push(copy);
        }
        PREPARED.states.waiting.on.PEER_VOTED_NO = '#child.RELEASE_DUE';
      }),
  },
});
