/** The coordinator reports EFFECTUATED as soon as COMMIT is written, when no child has posted yet. That violates RCPT alone. */
import { defineDraft, outputs } from 'composite-finality';

export default defineDraft({
  extends: 'reference',
  machines: {
    head: ({ redraw }) =>
      redraw(({ COMMITTED }) => {
        COMMITTED.entry.push(outputs.observe({ type: 'receipt', state: 'EFFECTUATED' }));
      }),
  },
});
