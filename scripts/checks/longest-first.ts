/**
 * A sequencer of vitest that starts the longest test files first. A long file that starts last would leave the cores idle, and vitest knows no times in
 * a fresh clone.
 */
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { ROOT } from './lanes.ts';
import { committedSeconds } from './seconds.ts';

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const seconds = committedSeconds();
    const secondsOf = ({ moduleId }: TestSpecification): number => seconds[relative(ROOT, moduleId)] ?? 0;
    return (await super.sort(files)).toSorted((a, b) => secondsOf(b) - secondsOf(a));
  }
}
