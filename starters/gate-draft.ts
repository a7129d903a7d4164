/**
 * A draft of the delegation gate: the one that it starts from, and what you change (docs/explanation/delegation.md).
 *
 *   finality draft show ./my-draft.ts
 *   finality compare gate-reference ./my-draft.ts
 */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  extends: 'gate-reference',

  /** Readings of ambiguities; `finality list switches` shows all of them. */
  switches: {
    // idrev_effect: 'release',
  },

  /** Rules that the machines follow. */
  rules: {
    // onTimeout: 'free the budget',
  },

  /** The machines are `delegator` and `organization`. They may gain states, timers and messages. */
  machines: {
    // delegator: ({ redraw }) =>
    //   redraw(({ obligation }) => {
    //     obligation.states.open.on.NOT_CANCELABLE = '.escalated';
    //   }),
  },
});
