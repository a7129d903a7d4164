/** Two cores cannot run every program in an hour. So `.ci/full` runs only a third of some costly tables, whose known faults other tests judge in every run. */

/** `.ci/full` sets THIRD to 1, 2 or 3. Without that variable, as under `--known`, every row runs. */
const THIRD = Number(process.env.THIRD || 0);

/** A list of fewer than three rows has one in every third, since a file without a test would fail. */
export const inTodaysThird = <T>(rows: readonly T[], third = THIRD): readonly T[] =>
  third === 0 ? rows : rows.filter((_, index) => index % 3 === (third - 1) % rows.length);
