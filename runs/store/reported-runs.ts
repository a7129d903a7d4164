/** Decides which of the given records a report shows. It judges their age as the CI gate does. */
import { isMerged, type RecordWithTimings, standingOf } from '../../reports/index.ts';
import { isSuperseded } from '../../reports/policy/earlier-failures.ts';
import { CodeComparison } from './code-comparison.ts';
import { currentJob } from './job.ts';
import type { KeptRun } from './run-file.ts';

export interface ReportedRuns {
  readonly shown: readonly RecordWithTimings[];
  /** The paths of the outdated records whose test has run again on the present code. */
  readonly superseded: readonly string[];
}

export function reportedRuns(given: readonly KeptRun[]): ReportedRuns {
  const [code, job] = [new CodeComparison(), currentJob()];
  /** A shard alone is not judged, so it would be an error beside the whole that it was merged into. */
  const runs = given
    .filter((run) => !isMerged(run, given))
    .map((run) => {
      const inspected = { ...run, ...code.changesSince(run) };
      const standing = standingOf(inspected, job);
      return { ...inspected, whyOutdated: standing.kind === 'outdated' ? standing.why : undefined };
    });
  const current = runs.filter(({ whyOutdated }) => whyOutdated === undefined);
  const superseded = runs.filter((run) => run.whyOutdated !== undefined && isSuperseded(run, current));
  return { shown: runs.filter((run) => !superseded.includes(run)), superseded: superseded.map(({ path }) => path) };
}
