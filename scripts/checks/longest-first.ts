/**
 * A sequencer of vitest that starts the longest test files first. A long file that starts last would leave the cores idle, and vitest knows no times in
 * a fresh clone.
 */
import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { ROOT } from './lanes.ts';

/** These take five minutes or more in `.ci/full`, which prints its slowest files at the end. */
export const LONGEST: readonly string[] = [
  'test/bin/commands/prove.slow.test.ts',
  'test/ci-guide.full.test.ts',
  'test/conformance/hooks/faults-packages.full.test.ts',
  'test/conformance/hooks/targets.full.test.ts',
  'test/conformance/sink/right-designs.full.test.ts',
  'test/drafts/author.full.test.ts',
  'test/extras/effects/clock/runtimes.full.test.ts',
  'test/extras/effects/known-faults/causes-memberships.full.test.ts',
  'test/extras/effects/known-faults/jobs.full.test.ts',
  'test/extras/effects/known-faults/queues.full.test.ts',
  'test/extras/effects/known-faults/reported.full.test.ts',
  'test/extras/effects/known-faults/reported-twins.full.test.ts',
  'test/extras/effects/known-faults/timeouts.full.test.ts',
  'test/extras/effects/known-faults/transactions.full.test.ts',
  'test/extras/effects/known-faults/tryton.full.test.ts',
  'test/extras/effects/store.full.test.ts',
  'test/extras/effects/stores/connections.full.test.ts',
  'test/extras/effects/systems/twins.full.test.ts',
  'test/extras/effects/workers/jobs.full.test.ts',
  'test/extras/own-models/party/conformance/model-written.full.test.ts',
  'test/extras/production/conformance/system/faulty-coordinators.full.test.ts',
  'test/pages.slow.test.ts',
  'test/pipelines/pipelines.slow.test.ts',
  'test/projects/projects.full.test.ts',
  'test/released/stored.slow.test.ts',
  'test/runs/authors/comparison/side-by-side.full.test.ts',
  'test/sims/model-checker/reductions/covered-states.full.test.ts',
  'test/vendor-guide.full.test.ts',
];

const isLong = ({ moduleId }: TestSpecification): boolean => LONGEST.includes(relative(ROOT, moduleId));

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return [...sorted.filter(isLong), ...sorted.filter((file) => !isLong(file))];
  }
}
