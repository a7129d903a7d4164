/** The two levels of checks: `.ci/run` replays what is known, and `.ci/full` searches anew. */

/** Set by `.ci/full`. */
export const IS_FULL: boolean = process.env.CHECKS === 'full';

/** What a test does on every change, and what it does in `.ci/full`. */
export const byLevel = <T>({ run, full }: { readonly run: T; readonly full: T }): T => (IS_FULL ? full : run);
