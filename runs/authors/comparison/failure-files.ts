/** A run of a comparison carries its failure file until that is saved. The file is no part of the result. */

import type { ComparisonResult, SeparatingSchedule } from '../../../properties/results/result.ts';
import type { FailureFile } from '../../../sims/model-checker/counterexamples/failure.ts';

const FILE = Symbol('failure file');

type Carrying = SeparatingSchedule & { readonly [FILE]?: FailureFile };

export const withFile = (run: SeparatingSchedule, file: FailureFile, replay: string): SeparatingSchedule =>
  ({ ...run, replay, [FILE]: file }) as Carrying;

/** The files of all runs that the result shows. */
export function failureFilesIn({ claims = [], schedules, repairs }: ComparisonResult): readonly FailureFile[] {
  const runs = [...claims.map(({ run }) => run), ...schedules, repairs?.run];
  return [...new Set(runs.flatMap((run: Carrying | undefined) => run?.[FILE] ?? []))];
}
