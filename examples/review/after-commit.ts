/**
 * The log is reachable in the end, but not for every party. Nobody gives up on an empty log here, so a search finds only runs
 * that commit. After an ABORT, Theorem 2 as the text states it would hold even if a child never learned of it.
 */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference+A6_scope=global+late_prepare=accept',
  machines: {
    head: ({ redraw }) =>
      redraw(({ COLLECTING }) => {
        delete COLLECTING.on['TIMER.deadline'];
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        const { reading, HOLD } = PREPARED.states;
        for (const state of [reading, HOLD.states.reading]) state.on['READ.EMPTY'] = '#child.PREPARED.waiting';
      }),
  },
});
