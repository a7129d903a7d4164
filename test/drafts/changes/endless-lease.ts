/** The coordinator never decides, and renews each lease for ever, so no child's timer gets to ask the log. */
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ redraw }) =>
      redraw(({ COLLECTING }) => {
        for (const event of Object.keys(COLLECTING.on))
          if (event !== 'TIMER.resend' && event !== 'CRASH') COLLECTING.on[event] = {};
      }),
    leg: ({ redraw }) =>
      redraw(({ VOTED }) => {
        VOTED.on.RESEND = { actions: outputs.send({ type: 'EXTEND' }) };
      }),
    child: ({ redraw }) =>
      redraw(({ PREPARED }) => {
        PREPARED.states.waiting.on.EXTEND = { actions: outputs.start('reservation') };
      }),
  },
});
