/**
 * Compares a record with the code as it is now, so that the gate can tell whether the record is out of date.
 *
 * The header of a record *names* the files that the run has tested, each with a digest. Two comparisons are made:
 * - the named files, by their digests. Their paths are relative to the folder of the run.
 * - all other files, by git. Their paths are relative to the repository's root, from which `header.folder` leads to the folder of the run.
 */
import { hostname } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import type { ChangesSinceRun, InspectedRun, RecordWithPath } from '../../reports/index.ts';
import type { RepositoryState } from '../../reports/run/identity.ts';
import { comparedPaths, fileChangesSince as compareNamedFiles } from '../fingerprints/asked-files.ts';
import { isOfAnotherOwner, unfetchedSubmodules } from '../fingerprints/git-obstacles.ts';
import { isTracked, repositoryRoot } from '../fingerprints/repository.ts';
import { isRelativePathInside } from '../fingerprints/target-files.ts';
import { changesBetween, digestOfFiles, repositoryStateAt, untrackedAmong } from '../fingerprints/work-tree.ts';
import { envelopeOf } from './run-file.ts';
import { storedRecordPaths } from './run-folders.ts';

type Changes = Pick<
  InspectedRun,
  'changed' | 'absent' | 'repository' | 'isRefusedByGit' | 'unfetchedSubmodule' | 'otherRelease'
>;

const wasMadeHere = (path: string): boolean =>
  storedRecordPaths().some((kept) => resolve(kept) === resolve(path)) && envelopeOf(path)?.host === hostname();

export class CodeComparison {
  /** The root of the repository in which the gate runs. */
  private readonly root = repositoryRoot();
  /** By the root of a repository, so that git looks at each only once. */
  private readonly presentCode = new Map<string, RepositoryState | undefined>();

  /**
   * A file that the record names and that is missing now is only `absent`: it may be a build that another machine has,
   * or that the job has cleaned up. It counts as removed, and so as `changed`, in two cases:
   * - The run was made here, and outside of a CI job or without git. The file was here, and no job has cleaned up, so the user has deleted it.
   * - Git shows the file as changed since the run, and the run was made here or had the file as it was committed. An example
   *   is a source file that a later commit deletes. A file that was uncommitted on another machine has never been here.
   */
  changesSince(run: RecordWithPath): Changes {
    const { path, record } = run;
    const { job, code, folder = '' } = record.header;
    const { changed: changedNamed, absent, otherRelease } = compareNamedFiles(path, record);
    const repository = this.inRepository(run);
    const isFromHere = wasMadeHere(path);
    const isRemoved = (file: string): boolean => {
      if (isFromHere && (job === null || repository === undefined)) return true;
      const fromRoot = join(folder, file);
      const wasCommitted = code?.changes.every((each) => each.path !== fromRoot) === true;
      return repository?.changed.includes(fromRoot) === true && (isFromHere || wasCommitted);
    };
    return {
      changed: [...changedNamed, ...absent.filter(isRemoved)],
      absent: absent.filter((file) => !isRemoved(file)),
      repository,
      isRefusedByGit: repository === undefined && this.root !== undefined && isOfAnotherOwner(this.root),
      unfetchedSubmodule: this.unfetchedAmong(changedNamed.map((file) => join(folder, file))),
      otherRelease,
    };
  }

  /**
   * The first submodule that is not checked out and holds one of the paths, which are relative to the repository's
   * root.
   */
  private unfetchedAmong(paths: readonly string[]): string | undefined {
    if (this.root === undefined || paths.length === 0) return undefined;
    return unfetchedSubmodules(this.root).find((submodule) =>
      paths.some((path) => `${path}/`.startsWith(`${submodule}/`)),
    );
  }

  /**
   * What git shows as changed since the run. Undefined if there is no repository, or the record has no state of the
   * code.
   * - `changed` has the files that differ, other than the named ones, and `untracked` those of them that git does not track.
   * - `namesTrackedFile` says whether git tracks any file of the tested program, so that the state of the repository identifies it.
   * - `digestOfChanged` is a digest of what the files in `changed` held during the run.
   */
  private inRepository({ path, record }: RecordWithPath): ChangesSinceRun['repository'] {
    const { header } = record;
    /** A record below the gate's folder may be of a submodule. One from elsewhere must be of the gate's own code. */
    const rootAroundRecord = repositoryRoot(dirname(resolve(path)));
    const root = isRelativePathInside(relative('', path)) ? rootAroundRecord : (repositoryRoot() ?? rootAroundRecord);
    if (root === undefined || header.code === undefined) return undefined;
    if (!this.presentCode.has(root)) this.presentCode.set(root, repositoryStateAt(root));
    const now = this.presentCode.get(root);
    if (now === undefined) return undefined;
    const named = header.program ?? header.files.map((file) => file.path);
    const namesTrackedFile = named.some((file) => isTracked(root, resolve(root, header.folder ?? '', file)));
    /** A named file is compared by its own digest, which is the same for the line ends of every system. */
    const compared = comparedPaths(path, record);
    const changed = changesBetween(root, header.code, now).filter((file) => !compared.has(join(root, file)));
    const untracked = untrackedAmong(root, header.code, changed);
    return { changed, untracked, namesTrackedFile, digestOfChanged: digestOfFiles(root, header.code, changed) };
  }
}
