/**
 * A draft of your own: the one that it starts from, and what you change. Nothing else needs to be said.
 *
 *   finality draft show ./my-draft.ts              what it changes, and its machines as statecharts
 *   finality compare reference ./my-draft.ts       which properties your change breaks, and which it repairs
 */
import { defineDraft } from 'composite-finality';

export default defineDraft({
  /** `reference` takes our repaired reading of every ambiguity, `published` the printed one. */
  extends: 'reference',

  /** Readings of ambiguities; `finality list switches` shows all of them. */
  switches: {
    // late_prepare: 'accept',
  },

  /** What the draft is judged by; if absent, the claims of its profile. `finality list claims` shows all of them. */
  // claims: ['atomicity', 'closure'],

  /** Rules that the machines follow; `finality list rules` shows their values. */
  rules: {
    // onLostCas: 'post',
  },

  /**
   * Machines: `head`, `leg`, `child`, `firstChild`, `lastChild`, `log`, `operator`. `redraw` edits a copy of the chart;
   * `outputs`, from the package, sends messages and starts timers, also new ones.
   */
  machines: {
    // child: ({ redraw }) =>
    //   redraw(({ PREPARED }) => {
    //     PREPARED.states.waiting.on['TIMER.reservation'] = '#child.RELEASE_DUE';
    //   }),
  },

  /** A draft may also have `timers`, `folds`, `roles` and `properties`: see docs/guides/authors.md. */
});
