/**
 * Attaches a failure file to the run that a comparison shows, so that the command can save the file later. The key is a symbol, so the file survives a spread
 * but stays out of the result's JSON. `replay` is the command that replays the file.
 */

import type { ComparisonResult, SeparatingSchedule } from '../../../properties/results/result.ts';
import type { FailureFile } from '../../../sims/model-checker/counterexamples/failure.ts';

const FILE = Symbol('failure file');

type Carrying = SeparatingSchedule & { readonly [FILE]?: FailureFile };

export const withFailureFile = (run: SeparatingSchedule, file: FailureFile, replay: string): SeparatingSchedule =>
  ({ ...run, replay, [FILE]: file }) as Carrying;

/** The files of all runs that the result shows. */
export function failureFilesIn({ claims = [], schedules, repairs }: ComparisonResult): readonly FailureFile[] {
  const runs = [...claims.map(({ run }) => run), ...schedules, repairs?.run];
  return [...new Set(runs.flatMap((run: Carrying | undefined) => run?.[FILE] ?? []))];
}
