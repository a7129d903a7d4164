/**
 * The standing of a run says whether its record can prove a pass of the present code, and if not, why not. The *named files* of a run are those that its
 * command has named, such as the tested program. This file reads no disk: `runs/store/given-runs.ts` has compared each record with the files that are
 * there now.
 */
import * as z from 'zod';
import { isSameJob, type Job, jobText, type RecordWithPath } from '../run/index.ts';

/** What git says about the repository of a run. */
interface InRepository {
  /** The files that have changed since the run, other than its named files. */
  readonly changed: readonly string[];
  /** Those of them that git does not track, such as a report that a later step of the job has written. */
  readonly untracked?: readonly string[] | undefined;
  /** Git tracks a file that the run names as its program, so the state of the repository identifies the program. */
  readonly namesTrackedFile: boolean;
  /** A digest of the content that the changed files had during the run. A commit in between does not affect it. */
  readonly digestOfChanged?: string | undefined;
}

/** What has changed since a run. */
export interface ChangesSinceRun {
  /** The named files of the run that have other content now. */
  readonly changed: readonly string[];
  /** This is absent if the run or the gate had no git. */
  readonly repository?: InRepository | undefined;
  /** The named files that are not here to be compared, such as a build that exists only on the machine of the run. */
  readonly absent: readonly string[];
  /** The release of this package that made the run, if the gate is of another release. */
  readonly otherRelease?: string | undefined;
}

/**
 * Two services may each have a `sink.py`. If a run was made in another folder than the one that a policy is about,
 * these are the named files of the run that have other content in the policy's folder.
 */
export interface OtherFiles {
  /** An entry without a folder is about the gate's working directory, or else about the folder of the policy. */
  readonly here: readonly string[];
  /** An entry with a folder is about that folder of the gate's repository. */
  readonly inFolder: readonly string[];
}

/** A record that was given to the gate, with all that the gate has found out about it. */
export type InspectedRun = RecordWithPath &
  ChangesSinceRun & {
    readonly otherFiles?: OtherFiles;
    readonly gateRelease?: string;
    /** Git refuses the gate's checkout, because it has another owner. */
    readonly isRefusedByGit?: boolean;
    /** A submodule that has files of the run, and that the gate's checkout lacks. */
    readonly unfetchedSubmodule?: string | undefined;
    /** The test relied on this very gate to fail the job, so its failure counts even if the code has changed since. */
    readonly isLeftToGate?: boolean;
  };

export type RunStanding =
  | { readonly kind: 'counts' }
  /** The code has changed since the run. */
  | { readonly kind: 'outdated'; readonly why: string }
  /** Another release of this package made the run. Its failures count until this release has tested the same. */
  | { readonly kind: 'other release'; readonly why: string }
  /** Another CI job made the run, and nothing shows that the job had the present code. */
  | { readonly kind: 'foreign'; readonly why: string }
  /** The record does not tell which program it has tested. */
  | { readonly kind: 'unidentified'; readonly why: string }
  /** The run was told to pass in spite of its warnings. */
  | { readonly kind: 'first look'; readonly why: string };

const MOST_NAMED = 4;

function haveChanged(files: readonly string[]): string {
  const more = files.length > MOST_NAMED ? ` and ${files.length - MOST_NAMED} more` : '';
  return `${files.slice(0, MOST_NAMED).join(', ')}${more} ${files.length === 1 ? 'has' : 'have'} changed since`;
}

/** `job` is the CI job of the gate. Outside of CI it is null, and the gate accepts the records of every job. */
export function standingOf(run: InspectedRun, job: Job | null): RunStanding {
  const isOfThisJob = job !== null && isSameJob(run.record.header.job, job);
  return (
    ifOutdated(run, { isOfThisJob }) ??
    ifOfOtherRelease(run) ??
    ifFirstLook(run) ??
    (job === null || isOfThisJob ? undefined : ifForeign(run, job)) ??
    ifUnidentified(run, { isOfThisJob }) ?? { kind: 'counts' }
  );
}

function ifOutdated(run: InspectedRun, { isOfThisJob }: { readonly isOfThisJob: boolean }): RunStanding | undefined {
  const { path, repository, unfetchedSubmodule } = run;
  if (unfetchedSubmodule !== undefined) {
    const why = `${path} names files of the submodule ${unfetchedSubmodule}, which is not fetched here: run "git submodule update --init --recursive" before the gate`;
    return { kind: 'outdated', why };
  }
  /** The steps of a job write reports and other files, so within one job an untracked file counts only if the run names it. */
  const tolerated = new Set(isOfThisJob ? repository?.untracked : []);
  const changedInRepository = (repository?.changed ?? []).filter((file) => !tolerated.has(file));
  const changed = [...new Set([...run.changed, ...changedInRepository])];
  if (changed.length === 0) return undefined;
  const advice =
    run.changed.length > 0 ? '' : '. If a build or a test writes such a file, untrack it and let git ignore it';
  return { kind: 'outdated', why: `${haveChanged(changed)} ${path}: run it again${advice}` };
}

function ifOfOtherRelease({ path, otherRelease, gateRelease }: InspectedRun): RunStanding | undefined {
  if (otherRelease === undefined) return undefined;
  const why = `${path} is of finality ${otherRelease}, which judged other things than this gate's ${gateRelease ?? 'release'}: test and gate with the same release`;
  return { kind: 'other release', why };
}

const firstLookSchema = z.object({ warningRules: z.object({ fails: z.literal(false) }) });

function ifFirstLook({ path, record }: InspectedRun): RunStanding | undefined {
  if (!firstLookSchema.safeParse(record.header.plan).success) return undefined;
  const why = `${path} ran with failOnWarnings: false or --no-fail-on-warnings. Run it without, and accept each warning that you mean by its id`;
  return { kind: 'first look', why };
}

/** The run of another job counts only if git shows that it has tested the present code. */
function ifForeign(run: InspectedRun, job: Job): RunStanding | undefined {
  const { path, record, repository } = run;
  const isOfKnownCode = record.header.build !== 'unknown' && repository?.namesTrackedFile === true;
  if (isOfKnownCode) return undefined;
  const obstacle =
    repository === undefined
      ? 'Without git, its code cannot be compared'
      : 'Neither its target nor --sources names a tracked file';
  const why = `${path} is of ${jobText(record.header.job)}, and this is ${jobText(job)}. ${obstacle}: run it in this job, or give both the same FINALITY_JOB`;
  return { kind: 'foreign', why: repository === undefined ? `${why}. ${ownerAdvice(run)}` : why };
}

/**
 * `header.build` is `files` if the named files identify the tested program, `unknown` for a program such as a URL, and
 * `changed` if the named files changed during the run. An unknown program is trusted only within the gate's own job.
 */
function ifUnidentified(
  run: InspectedRun,
  { isOfThisJob }: { readonly isOfThisJob: boolean },
): RunStanding | undefined {
  const { path } = run;
  const { kind, build, plan } = run.record.header;
  const { role, only: savedFailures } = Object(plan);
  const isReplayOfEffects = role === 'effects' && Array.isArray(savedFailures);
  if (isReplayOfEffects && build !== 'files')
    return { kind: 'unidentified', why: `${path} is only a replay of saved failures: run the whole test again` };
  if (build === 'changed')
    return { kind: 'unidentified', why: `its files changed while ${path} was written: run it again` };
  if (build !== 'unknown' || isOfThisJob) return undefined;
  const why =
    kind === 'trace'
      ? `${path} is of a trace from standard input, and nothing says that it is today's: check a file, or set FINALITY_JOB`
      : `The gate cannot tell which files ${path} tested. Run it with --sources and the files that it consists of, or give the test and the gate the same FINALITY_JOB`;
  return { kind: 'unidentified', why };
}

/** The gate knows whether git refuses its own checkout, but can only guess why another job had no git. */
function ownerAdvice({ isRefusedByGit }: InspectedRun): string {
  const remedy = "add the checkout to git's setting safe.directory";
  return isRefusedByGit === true
    ? `Git refuses this checkout, because it has another owner: ${remedy}`
    : `If git has refused the checkout of another owner, as in a container, ${remedy}`;
}

/** The changes that the gate could not rule out, or has tolerated. They are printed beside a yes for the run. */
export function caveatsOf(run: InspectedRun): readonly string[] {
  const { absent } = run;
  return [
    ...(absent.length === 0 ? [] : [`not here to be compared: ${absent.join(', ')}`]),
    ...caveatsOfRepository(run),
  ];
}

function caveatsOfRepository(run: InspectedRun): readonly string[] {
  const { repository, isRefusedByGit } = run;
  if (repository !== undefined)
    return repository.changed.length === 0 ? [] : [`${haveChanged(repository.changed)}, in this job`];
  const unseen = 'without git, the gate has not seen other files than those that the run names';
  return [isRefusedByGit === true ? `${unseen}. ${ownerAdvice(run)}` : unseen];
}
