/**
 * A draft of sagas: the one that it starts from, and what you change (docs/extras/sagas/sagas.md).
 *
 *   finality draft show ./my-draft.ts
 *   finality compare saga-reference ./my-draft.ts
 */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'saga-reference',

  /** Readings of ambiguities; `finality list switches` shows all of them. */
  switches: {
    // negative_status: 'plain',
  },

  /** Rules that the machines follow. */
  rules: {
    // onTimeout: 'failed',
  },

  /** The machines are `orchestrator`, `journal`, `provider` and `owner`. They may gain states, timers and messages. */
  machines: {
    // journal: ({ redraw }) =>
    //   redraw(({ unknown }) => {
    //     unknown.on.BREAKER = 'never_resolved';
    //   }),
  },
});
