/** Closes only once repeats end, which a proof does not assume: each PREPARE starts the reservation's timer anew. */
import { branchesOf, defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        for (const { actions } of branchesOf(PREPARED, 'PREPARE')) actions.push(outputs.start('reservation'));
      }),
  },
});
