/** The runs that a gate judges: those that it is given, and those that it must not overlook. Each is compared with the present code. */

import { hostname } from 'node:os';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import {
  type Decision,
  type GivenRun,
  isExcused,
  isMerged,
  isSameJob,
  type NamedRecord,
  type Since,
  testsSameSubject,
} from '../../reports/index.ts';
import type { Code } from '../../reports/run/identity.ts';
import { comparedPaths, otherFilesOf, since } from '../fingerprints/asked-files.ts';
import { isOfAnotherOwner, unfetchedSubmodules } from '../fingerprints/git-obstacles.ts';
import { checkoutRoot, folderInRepository, isTracked, repositoryRoot } from '../fingerprints/repository.ts';
import { isBelow } from '../fingerprints/target-files.ts';
import { changesBetween, codeAt, digestOfFiles } from '../fingerprints/work-tree.ts';
import { VERSION } from '../version.ts';
import { baselinesIn } from './folder-baselines.ts';
import { currentJob } from './job.ts';
import { keepPending, type Pending, pendingRecords, removePending } from './pending.ts';
import { envelopeOf, readRun, runFrom } from './run-file.ts';
import { RUNS, runsKept } from './run-folders.ts';
import { removeVerdicts } from './verdicts.ts';

const isCopyOf = (one: NamedRecord) => (other: NamedRecord) => isDeepStrictEqual(one.record, other.record);

export class GivenRuns {
  readonly job = currentJob();
  /** Those of the command line. */
  readonly named: readonly GivenRun[];
  private readonly root = repositoryRoot();
  private readonly policyFolder: string;
  private readonly pending: readonly (Pending & NamedRecord)[];
  /** By the root of a repository, so that git looks at each only once. */
  private readonly presentCode = new Map<string, Code | undefined>();

  constructor(records: readonly NamedRecord[], policy: string) {
    this.policyFolder = dirname(policy);
    this.pending = pendingRecords()
      /** Another job on this machine may have used a later release. */
      .filter(({ isSpare, path }) => !isSpare || readRun(path).ok)
      .map((each) => ({ ...each, record: runFrom(each.path).record }))
      .filter(({ isSpare, record: { header } }) => {
        if (header.job === null) return true;
        if (isSpare) return isSameJob(header.job, this.job);
        return this.job === null || header.job.pipeline === this.job.pipeline;
      });
    this.named = records.map((run) => this.compared(run));
  }

  all(today: string): readonly GivenRun[] {
    const runs = [...this.named, ...this.objections()];
    const left = this.pending.map((run) => this.compared(run));
    for (const run of left) if (!runs.some(isCopyOf(run)) && !isExcusedInItsFolder(run, left, today)) runs.push(run);
    return runs;
  }

  /** A failure is no longer pending once its own gate has judged it, or another one has accepted it. */
  settle({ answer }: Decision): void {
    if (answer === 'yes') removeVerdicts(this.named);
    for (const each of this.pending)
      if (answer === 'yes' || this.named.some(isCopyOf(each))) removePending(each);
      else keepPending(each);
  }

  /**
   * Records that were not handed in and speak against one that was: a run of the same that did not hold, or a command that was refused.
   * Without them `latest`, or a file that `--events` wrote twice, would hide what the run before it found.
   */
  private objections(): readonly GivenRun[] {
    const paths = new Set(this.named.map(({ path }) => resolve(path)));
    return runsKept().flatMap((path) => {
      const read = paths.has(resolve(path)) ? undefined : readRun(path);
      if (read?.ok !== true) return [];
      const record = read.value;
      /** A job that begins with `rm -rf .finality` leaves what earlier ones kept in the system's folder for temporary files. */
      if (isAbsolute(path) && !isSameJob(record.header.job, this.job)) return [];
      const contradicts =
        record.end?.conclusion !== 'held' && this.named.some((run) => testsSameSubject(record, run.record));
      const objects = contradicts || record.header.kind === 'command' || !path.startsWith(RUNS);
      return objects ? [this.compared({ path, record })] : [];
    });
  }

  private compared(run: NamedRecord): GivenRun {
    const { path, record } = run;
    const { job, code, folder = '', isGated = false } = record.header;
    const { changed, absent, otherRelease } = since(path, record);
    const repository = this.inRepository(run);
    const isPending = this.pending.some(isCopyOf(run));
    const isFromHere =
      runsKept().some((kept) => resolve(kept) === resolve(path)) && envelopeOf(path)?.host === hostname();
    /** A file that is not here may be a build that only another machine has, or that git ignores and the job has cleaned up. */
    const isRemoved = (file: string): boolean => {
      if (isFromHere && (job === null || repository === undefined)) return true;
      const fromRoot = join(folder, file);
      const wasCommitted = code?.changes.every((each) => each.path !== fromRoot) === true;
      return repository?.changed.includes(fromRoot) === true && (isFromHere || wasCommitted);
    };
    return {
      path,
      record,
      changed: [...changed, ...absent.filter(isRemoved)],
      absent: absent.filter((file) => !isRemoved(file)),
      repository,
      isRefusedByGit: repository === undefined && this.root !== undefined && isOfAnotherOwner(this.root),
      unfetchedSubmodule: this.unfetchedAmong(changed.map((file) => join(folder, file))),
      otherRelease,
      gateRelease: VERSION,
      otherFiles: otherFilesOf(record, this.policyFolder),
      isPending,
      isLeftToGate: job === null ? isPending : isGated && isSameJob(job, this.job),
    };
  }

  /** `paths`: from the root of the repository. */
  private unfetchedAmong(paths: readonly string[]): string | undefined {
    if (this.root === undefined || paths.length === 0) return undefined;
    return unfetchedSubmodules(this.root).find((submodule) =>
      paths.some((path) => `${path}/`.startsWith(`${submodule}/`)),
    );
  }

  private inRepository({ path, record }: NamedRecord): Since['repository'] {
    const { header } = record;
    /** A record below the gate's folder may be of a submodule. One from elsewhere must be of the gate's own code. */
    const around = repositoryRoot(dirname(resolve(path)));
    const root = isBelow(relative('', path)) ? around : (repositoryRoot() ?? around);
    if (root === undefined || header.code === undefined) return undefined;
    if (!this.presentCode.has(root)) this.presentCode.set(root, codeAt(root));
    const now = this.presentCode.get(root);
    if (now === undefined) return undefined;
    const named = header.program ?? header.files.map((file) => file.path);
    const namesTrackedFile = named.some((file) => isTracked(root, resolve(root, header.folder ?? '', file)));
    /** A named file is compared by its own digest, which is the same for the line ends of every system. */
    const compared = comparedPaths(path, record);
    const changed = changesBetween(root, header.code, now).filter((file) => !compared.has(join(root, file)));
    return { changed, namesTrackedFile, digestOfChanged: digestOfFiles(root, header.code, changed) };
  }
}

/** Another service of a monorepo may have a baseline of its own, for a gate that is still to come. */
function isExcusedInItsFolder(run: GivenRun, others: readonly GivenRun[], today: string): boolean {
  const { folder } = run.record.header;
  if (folder === folderInRepository()) return false;
  const baselines = baselinesIn(join(checkoutRoot(), folder ?? ''));
  return baselines.some((baseline) => isMerged(run, others) || isExcused(run, baseline, today));
}
