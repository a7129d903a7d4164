/** Whether a record can prove a pass of the present code. */
import { isSameJob, type Job, jobText, type NamedRecord } from '../run/index.ts';

interface InRepository {
  readonly changed: readonly string[];
  readonly namesTrackedFile: boolean;
  /** Of what the changed files were during the run. It is equal for two runs on the same files, even if a commit lies between them. */
  readonly digestOfChanged?: string | undefined;
}

/** How the files of a run have changed since. */
export interface Since {
  /** Of the files that it names. */
  readonly changed: readonly string[];
  /** What git says of the other files. Absent if the run or the gate had no git. */
  readonly repository?: InRepository | undefined;
  /**
   * Files that cannot be compared because they are not here: the run was on another machine, or its build exists only
   * there.
   */
  readonly absent: readonly string[];
  /** The release that made the run, if it is not this one. */
  readonly otherRelease?: string | undefined;
}

/** Files of a run that was made in another folder, and that have other content where a policy means them. */
export interface OtherFiles {
  /** For a policy that names no folder: in the working directory of the gate, or else beside the policy. */
  readonly here: readonly string[];
  /** For a policy that names the folder of the run: in that folder of the gate's repository. */
  readonly inFolder: readonly string[];
}

export type GivenRun = NamedRecord &
  Since & {
    readonly otherFiles?: OtherFiles;
    readonly gateRelease?: string;
    /** Git refuses the gate's checkout, because it has another owner. */
    readonly isRefusedByGit?: boolean;
    /** A submodule that has files of the run, and that the gate's checkout lacks. */
    readonly unfetchedSubmodule?: string | undefined;
    /** A test has given up its exit code for it. So it has failed, even if its record has no end. */
    readonly isPending?: boolean;
    /** If it has failed, only this job's gate can still say so. */
    readonly isLeftToGate?: boolean;
  };

export type Standing =
  | { readonly kind: 'counts' }
  /** Its build is gone, so its results do not apply to the current one. */
  | { readonly kind: 'outdated'; readonly why: string }
  /** Another release judged it. It cannot prove a pass, and its violations count until this release has judged the same. */
  | { readonly kind: 'other release'; readonly why: string }
  /** It cannot prove a pass, but its violations may still apply. */
  | { readonly kind: 'foreign' | 'unidentified'; readonly why: string };

const MOST_NAMED = 4;

function haveChanged(files: readonly string[]): string {
  const more = files.length > MOST_NAMED ? ` and ${files.length - MOST_NAMED} more` : '';
  return `${files.slice(0, MOST_NAMED).join(', ')}${more} ${files.length === 1 ? 'has' : 'have'} changed since`;
}

/** `job`: the job of the gate. Outside of a job, a gate accepts records of every job. */
export function standingOf(run: GivenRun, job: Job | null): Standing {
  const { path, record, repository, otherRelease } = run;
  const { header } = record;
  const isOfThisJob = job !== null && isSameJob(header.job, job);
  /** The steps of a job write reports and other files, so there only a named file makes a run outdated. */
  const changed = isOfThisJob ? run.changed : [...new Set([...run.changed, ...(repository?.changed ?? [])])];
  if (run.unfetchedSubmodule !== undefined) {
    const why = `${path} names files of the submodule ${run.unfetchedSubmodule}, which is not fetched here: run "git submodule update --init --recursive" before the gate`;
    return { kind: 'outdated', why };
  }
  if (changed.length > 0) {
    const advice = run.changed.length > 0 ? '' : ', and let git ignore what builds and tests write';
    return { kind: 'outdated', why: `${haveChanged(changed)} ${path}: run it again${advice}` };
  }
  if (otherRelease !== undefined) {
    const why = `${path} is of finality ${otherRelease}, which judged other things than this gate's ${run.gateRelease ?? 'release'}: test and gate with the same release`;
    return { kind: 'other release', why };
  }
  const isOfKnownCode = header.build !== 'unknown' && repository?.namesTrackedFile === true;
  if (job !== null && !isOfThisJob && !isOfKnownCode) {
    const obstacle =
      repository === undefined
        ? 'Without git, its code cannot be compared'
        : 'Neither its target nor --sources names a tracked file';
    const why = `${path} is of ${jobText(header.job)}, and this is ${jobText(job)}. ${obstacle}: run it in this job, or give both the same FINALITY_JOB`;
    return { kind: 'foreign', why: repository === undefined ? `${why}. ${ownerAdvice(run)}` : why };
  }
  const { role, only } = Object(header.plan);
  if (role === 'effects' && Array.isArray(only) && header.build !== 'files')
    return { kind: 'unidentified', why: `${path} is only a replay of saved failures: run the whole test again` };
  if (header.build === 'changed')
    return { kind: 'unidentified', why: `its files changed while ${path} was written: run it again` };
  if (header.build !== 'unknown' || isOfThisJob) return { kind: 'counts' };
  const why =
    header.kind === 'trace'
      ? `${path} is of a trace from standard input, and nothing says that it is today's: check a file, or set FINALITY_JOB`
      : `The gate cannot tell which files ${path} tested. Run it with --sources and the files that it consists of, or give the test and the gate the same FINALITY_JOB`;
  return { kind: 'unidentified', why };
}

/** The gate cannot see why another job had no git. */
function ownerAdvice({ isRefusedByGit }: GivenRun): string {
  const remedy = "add the checkout to git's setting safe.directory";
  return isRefusedByGit === true
    ? `Git refuses this checkout, because it has another owner: ${remedy}`
    : `If git has refused the checkout of another owner, as in a container, ${remedy}`;
}

export const NAMES_NO_PROGRAM =
  'the run names no file of its program, so a change of the program within a job goes unnoticed (name the files with --sources, or the option sources)';

/** What a yes does not cover. */
export function caveatsOf(run: GivenRun): readonly string[] {
  const { absent, record } = run;
  const { kind, build, program } = record.header;
  const namesNoProgram = kind === 'conformance' && build !== 'files' && program?.length === 0;
  return [
    ...(absent.length === 0 ? [] : [`not here to be compared: ${absent.join(', ')}`]),
    ...caveatsOfRepository(run),
    ...(namesNoProgram ? [NAMES_NO_PROGRAM] : []),
  ];
}

function caveatsOfRepository(run: GivenRun): readonly string[] {
  const { repository, isRefusedByGit } = run;
  if (repository !== undefined)
    return repository.changed.length === 0 ? [] : [`${haveChanged(repository.changed)}, in this job`];
  const unseen = 'without git, the gate has not seen other files than those that the run names';
  return [isRefusedByGit === true ? `${unseen}. ${ownerAdvice(run)}` : unseen];
}
