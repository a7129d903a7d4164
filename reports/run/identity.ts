/**
 * Identifies what ran: a record belongs to one job, one build and one release of this package. The command line is not
 * enough, because the same command also runs in other environments, for other builds and on other days.
 */

/** A job of a CI system. Steps of one job share it; each entry of a matrix and each retry has its own. */
export interface Job {
  /** The pipeline of the job. Several jobs of one pipeline can each do a shard of one run. */
  readonly pipeline: string;
  readonly name: string;
}

/** How a record identifies the build that was tested. */
export const BUILDS = [
  /** By the files in the record, each with its digest, and this package. */
  'files',
  /** The build cannot be identified: a URL, an installed command, a container. */
  'unknown',
  /** A function or object of the test's own process. It names no file, so only the state of the repository identifies it. */
  'in process',
  /** Its files changed during the test, so the record belongs to neither version. */
  'changed',
] as const;
export type Build = (typeof BUILDS)[number];

/** The state of the repository when a run began. */
export interface RepositoryState {
  /** Null before the first commit. */
  readonly commit: string | null;
  /** Of that commit. A shallow clone may have the same tree under another commit. */
  readonly tree: string | null;
  /** The files that differ from the commit, from the root of the repository. Each has its object id, `REMOVED` or `OUTPUT`. */
  readonly changes: readonly { readonly path: string; readonly digest: string }[];
}

export const MAX_CHANGES = 5_000;
export const REMOVED = 'removed';
/** The run has printed into that file. */
export const OUTPUT = 'output';

interface Origin {
  readonly job: Job | null;
  readonly code?: RepositoryState | undefined;
}

/** Whether the work of both may add up to one run. The jobs of a pipeline may each have written files beside the same commit. */
export function isOfSameCode({ job, code }: Origin, { job: otherJob, code: other }: Origin): boolean {
  if (code === undefined || other === undefined) return true;
  if (code.tree !== other.tree) return false;
  if (job !== null && job.pipeline === otherJob?.pipeline) return true;
  const outputs = [...code.changes, ...other.changes].flatMap(({ path, digest }) => (digest === OUTPUT ? [path] : []));
  const sourcesOf = ({ changes }: RepositoryState) =>
    JSON.stringify(changes.filter(({ path }) => !outputs.includes(path)));
  return sourcesOf(code) === sourcesOf(other);
}

export const isSameJob = (a: Job | null, b: Job | null): boolean => a?.pipeline === b?.pipeline && a?.name === b?.name;

/**
 * A merge gets its own job if all shards come from its pipeline. Otherwise the foreign job is kept, so that it stays
 * visible.
 */
export function jobOfShards(parts: readonly (Job | null)[], now: Job | null): Job | null {
  const foreign = now === null ? undefined : parts.find((part) => part?.pipeline !== now.pipeline);
  return foreign === undefined ? now : foreign;
}

/** Names a job in a message. */
export const jobText = (job: Job | null): string => (job === null ? 'no job' : `the job ${job.name}`);
