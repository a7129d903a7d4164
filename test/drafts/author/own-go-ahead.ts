/** After a commit the coordinator sends a message of its own, on which a child posts without reading the log. */
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    leg: ({ redraw }) =>
      redraw(({ COMMITTING }) => {
        COMMITTING.entry.push(outputs.send({ type: 'GO_AHEAD' }));
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.waiting.on.GO_AHEAD = '#child.POST_DUE';
      }),
  },
});
