/** The *short run* is a selection of a suite's cases for daily work. Among the ids of `cases` or `--case`, this word stands for it. */
export const SHORT_RUN = 'short';

/** `named` has the ids that the user has chosen, if any. */
export const asksForShortRun = (named: readonly unknown[] | null | undefined): boolean =>
  named?.includes(SHORT_RUN) === true;

/** Every format prints these words beside the conclusion of a short run. */
export const ONLY_SHORT_RUN = 'only the short run';
