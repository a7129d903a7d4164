// Written by a language model for a blind trial.
// Change: a child whose TTL expires announces that it is resolving, and waiting peers stay off the log until it announces its end.
import { branchesOf, defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED, EFFECTUATED, RELEASED, CANNOT_POST }) => {
        const { waiting } = PREPARED.states;
        for (const branch of branchesOf(waiting, 'TIMER.reservation')) branch.actions.push(outputs.sendTo('child', { type: 'RESOLVING' }));
        for (const end of [EFFECTUATED, RELEASED, CANNOT_POST]) end.entry.push(outputs.sendTo('child', { type: 'RESOLVED' }));
        waiting.on.RESOLVING = 'following';
        PREPARED.states.following = {
          on: {
            RESOLVED: 'reading',
            DECISION: {
              actions: [outputs.observe({ type: 'child.receipt', state: 'PREPARED' }), outputs.send({ type: 'REPORT', state: 'PREPARED' })],
            },
          },
        };
      }),
  },
});
