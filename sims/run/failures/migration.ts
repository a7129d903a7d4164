/** This file lets a replay be compared with a failure file of an earlier release. */

/**
 * Returns the lines of a recorded step that a replay compares. `showed` has one line of JSON for each observation of the step. The files of
 * releases before 0.10.0 lack the observations of the messages that a draft adds, so those are not compared.
 */
export const comparedLinesOf = ({ showed }: { readonly showed: readonly string[] }): readonly string[] =>
  showed.filter((line) => !/"type":"message\.(sent|received)"/.test(line));
