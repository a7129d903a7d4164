/**
 * Collects the runs that `finality gate` judges. Beside the records on its command line, those are the ones that it must
 * not overlook: records in the store that contradict them, and pending records of tests that have left their failure to it.
 */

import { dirname, isAbsolute, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import {
  type Decision,
  type GivenRun,
  isExcused,
  isMerged,
  isSameJob,
  type NamedRecord,
  testsSameSubject,
} from '../../reports/index.ts';
import { otherFilesOf } from '../fingerprints/asked-files.ts';
import { checkoutRoot, folderInRepository } from '../fingerprints/repository.ts';
import { VERSION } from '../version.ts';
import { CodeComparison } from './code-comparison.ts';
import { baselinesIn } from './folder-baselines.ts';
import { currentJob } from './job.ts';
import { keepPending, type Pending, pendingRecords, removePending } from './pending.ts';
import { readRun, runFrom } from './run-file.ts';
import { RUNS, runsKept } from './run-folders.ts';
import { removeVerdicts } from './verdicts.ts';

const isCopyOf = (one: NamedRecord) => (other: NamedRecord) => isDeepStrictEqual(one.record, other.record);

export class GivenRuns {
  readonly job = currentJob();
  /** The runs that the command line names. */
  readonly named: readonly GivenRun[];
  private readonly code = new CodeComparison();
  private readonly policyFolder: string;
  private readonly pending: readonly (Pending & NamedRecord)[];

  constructor(records: readonly NamedRecord[], policy: string) {
    this.policyFolder = dirname(policy);
    this.pending = pendingRecords()
      /** An unreadable backup is skipped, since another job on this machine may have used a later release. */
      .filter(({ isSpare, path }) => !isSpare || readRun(path).ok)
      .map((each) => ({ ...each, record: runFrom(each.path).record }))
      .filter((each) => this.isForThisGate(each));
    this.named = records.map((run) => this.describe(run));
  }

  /** Each run once. `today` is the date against which the entries of a baseline expire. */
  all(today: string): readonly GivenRun[] {
    const runs = [...this.named, ...this.unnamedInStore()];
    const pending = this.pending.map((run) => this.describe(run));
    for (const run of pending)
      if (!runs.some(isCopyOf(run)) && !isExcusedInItsFolder(run, pending, today)) runs.push(run);
    return runs;
  }

  /** Call it with the gate's decision. A failure stops being pending once a gate was given its record, or has said yes. */
  settle({ answer }: Decision): void {
    if (answer === 'yes') removeVerdicts(this.named);
    for (const each of this.pending)
      if (answer === 'yes' || this.named.some(isCopyOf(each))) removePending(each);
      else keepPending(each);
  }

  private isForThisGate({ isSpare, record: { header } }: Pending & NamedRecord): boolean {
    /** Outside of CI, nothing says that a failure is out of date. */
    if (header.job === null) return true;
    /** All jobs of a machine share the folder of the backups. */
    if (isSpare) return isSameJob(header.job, this.job);
    /** The workspace may come from an earlier job of this pipeline, or be left over from another pipeline. */
    return this.job === null || header.job.pipeline === this.job.pipeline;
  }

  /**
   * The records in the store that count although the command line does not name them:
   * - A run of the same subject as a named one, which has not passed. Otherwise `latest`, or a file that `--events` wrote
   *   twice, would hide what the run before it found.
   * - The placeholder of a command that never opened its run.
   * - Any record in a fallback folder, which a gate that is given `.finality/runs` would miss.
   */
  private unnamedInStore(): readonly GivenRun[] {
    const namedPaths = new Set(this.named.map(({ path }) => resolve(path)));
    return runsKept().flatMap((path) => {
      const read = namedPaths.has(resolve(path)) ? undefined : readRun(path);
      if (read?.ok !== true) return [];
      const record = read.value;
      /** `runsKept` gives absolute paths only there. That folder outlives a job, so only this job's records count. */
      const isInTemporaryFolder = isAbsolute(path);
      if (isInTemporaryFolder && !isSameJob(record.header.job, this.job)) return [];
      const contradicts =
        record.end?.conclusion !== 'held' && this.named.some((run) => testsSameSubject(record, run.record));
      const isPlaceholder = record.header.kind === 'command';
      const isInFallbackFolder = !path.startsWith(RUNS);
      return contradicts || isPlaceholder || isInFallbackFolder ? [this.describe({ path, record })] : [];
    });
  }

  /** Adds what the gate must know about a record and cannot find out itself, since the gate is pure. */
  private describe(run: NamedRecord): GivenRun {
    const { path, record } = run;
    const { job, isGated = false } = record.header;
    const isPending = this.pending.some(isCopyOf(run));
    return {
      path,
      record,
      ...this.code.changesSince(run),
      gateRelease: VERSION,
      otherFiles: otherFilesOf(record, this.policyFolder),
      isPending,
      isLeftToGate: job === null ? isPending : isGated && isSameJob(job, this.job),
    };
  }
}

/**
 * Another service of a monorepo may have a baseline of its own, for a gate that is still to come. Its pending run is then
 * skipped here if that baseline accepts the failures, or if the run is a shard whose merged record is pending too.
 */
function isExcusedInItsFolder(run: GivenRun, others: readonly GivenRun[], today: string): boolean {
  const { folder } = run.record.header;
  if (folder === folderInRepository()) return false;
  const baselines = baselinesIn(join(checkoutRoot(), folder ?? ''));
  return baselines.some((baseline) => isMerged(run, others) || isExcused(run, baseline, today));
}
