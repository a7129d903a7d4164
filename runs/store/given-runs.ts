/**
 * Collects the runs that `finality gate` judges. Beside the records on its command line, those are the ones that it must
 * not overlook: records in the store that contradict them.
 */

import { dirname, isAbsolute, resolve } from 'node:path';
import {
  type Decision,
  type InspectedRun,
  isSameJob,
  type RecordWithPath,
  testsSameSubject,
} from '../../reports/index.ts';
import { filesDifferingForPolicy } from '../fingerprints/asked-files.ts';
import { VERSION } from '../version.ts';
import { CodeComparison } from './code-comparison.ts';
import { currentJob } from './job.ts';
import { readRun } from './run-file.ts';
import { RUNS_FOLDER, storedRecordPaths } from './run-folders.ts';
import { removeCopiesForAction } from './verdicts.ts';

export class GivenRuns {
  readonly job = currentJob();
  /** The runs that the command line names. */
  readonly named: readonly InspectedRun[];
  private readonly code = new CodeComparison();
  private readonly policyFolder: string;

  constructor(records: readonly RecordWithPath[], policy: string) {
    this.policyFolder = dirname(policy);
    this.named = records.map((run) => this.describe(run));
  }

  all(): readonly InspectedRun[] {
    return [...this.named, ...this.unnamedInStore()];
  }

  /** Call this with the gate's decision. A yes removes the copies of these records by which the GitHub Action would fail. */
  settle({ answer }: Decision): void {
    if (answer === 'yes') removeCopiesForAction(this.named);
  }

  /**
   * The records in the store that count although the command line does not name them:
   * - A run of the same subject as a named one, which has not passed. Otherwise the argument `latest`, or a file that `--events` wrote
   *   twice, would hide what the run before it found.
   * - The placeholder of a command that never opened its run.
   * - Any record in a fallback folder, which a gate that is given `.finality/runs` would miss.
   */
  private unnamedInStore(): readonly InspectedRun[] {
    const namedPaths = new Set(this.named.map(({ path }) => resolve(path)));
    return storedRecordPaths().flatMap((path) => {
      const read = namedPaths.has(resolve(path)) ? undefined : readRun(path);
      if (read?.ok !== true) return [];
      const record = read.value;
      /** `storedRecordPaths` gives absolute paths only there. That folder outlives a job, so only this job's records count. */
      const isInTemporaryFolder = isAbsolute(path);
      if (isInTemporaryFolder && !isSameJob(record.header.job, this.job)) return [];
      const contradicts =
        record.end?.conclusion !== 'held' && this.named.some((run) => testsSameSubject(record, run.record));
      const isPlaceholder = record.header.kind === 'command';
      const isInFallbackFolder = !path.startsWith(RUNS_FOLDER);
      return contradicts || isPlaceholder || isInFallbackFolder ? [this.describe({ path, record })] : [];
    });
  }

  /** Adds what the gate must know about a record and cannot find out itself, since the gate is pure. */
  private describe(run: RecordWithPath): InspectedRun {
    const { path, record } = run;
    const { job, isGated = false } = record.header;
    return {
      path,
      record,
      ...this.code.changesSince(run),
      gateRelease: VERSION,
      otherFiles: filesDifferingForPolicy(record, this.policyFolder),
      // The test has run in this job, and knew that a gate follows.
      isLeftToGate: isGated && isSameJob(job, this.job),
    };
  }
}
