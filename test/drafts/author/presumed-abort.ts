/** Presumed abort: the coordinator sends ABORT without writing it, and a child releases on that message. */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ redraw }) =>
      redraw(({ COLLECTING }) => {
        COLLECTING.on['FOLD.refused'] = '#head.ABORTED';
        COLLECTING.on['TIMER.deadline'] = '#head.ABORTED';
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        const { waiting } = PREPARED.states;
        waiting.on.DECISION = [
          { guard: ({ event }) => event.value === 'ABORT', target: '#child.RELEASE_DUE' },
          waiting.on.DECISION,
        ];
      }),
  },
});
