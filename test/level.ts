/** The two levels of checks: `.ci/run` replays what is known, and `.ci/full` searches anew. */

/** Set by `.ci/full`. */
export const IS_FULL: boolean = process.env.CHECKS === 'full';

/** What a test does on every change, and what it does in `.ci/full`. */
export const byLevel = <T>({ run, full }: { readonly run: T; readonly full: T }): T => (IS_FULL ? full : run);

/** All rows in `.ci/full`; on every change the first one and every `step`-th after it. */
export const sample = <T>(rows: readonly T[], step: number): readonly T[] =>
  rows.filter((_, index) => IS_FULL || index % step === 0);

/** The runs of a law: all in `.ci/full`, a fifth on every change. */
export const runsOf = (all: number): number => (IS_FULL ? all : Math.ceil(all / 5));
