/**
 * Whether a record is valid for the current state: it must come from this job and from the build that is still there.
 */
import { isSameJob, type Job, jobText, type NamedRecord } from '../run/index.ts';

/** How the files of a run have changed since. */
export interface Since {
  readonly changed: readonly string[];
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

export type GivenRun = NamedRecord & Since & { readonly otherFiles?: OtherFiles };

export type Standing =
  | { readonly kind: 'counts' }
  /** Its build is gone, so its results do not apply to the current one. */
  | { readonly kind: 'outdated'; readonly why: string }
  /** Another release judged it. It cannot prove a pass, and its violations count until this release has judged the same. */
  | { readonly kind: 'other release'; readonly why: string }
  /** It cannot prove a pass, but its violations may still apply. */
  | { readonly kind: 'foreign' | 'unidentified'; readonly why: string };

const MOST_NAMED = 4;
/** Also needed within one job, so this advice comes first. */
const SOURCES = 'with --sources and the files that it consists of';

/** `job`: the job of the gate. Outside of a job, a gate accepts records of every job. */
export function standingOf({ path, record: { header }, changed, otherRelease }: GivenRun, job: Job | null): Standing {
  if (changed.length > 0) {
    const more = changed.length > MOST_NAMED ? ` and ${changed.length - MOST_NAMED} more` : '';
    const why = `${changed.slice(0, MOST_NAMED).join(', ')}${more} ${changed.length === 1 ? 'has' : 'have'} changed since ${path}: run it again`;
    return { kind: 'outdated', why };
  }
  if (otherRelease !== undefined)
    return {
      kind: 'other release',
      why: `${path} is of finality ${otherRelease}, which judged other things: run it again`,
    };
  if (job !== null && !isSameJob(header.job, job)) {
    const sources = header.build === 'unknown' && header.kind !== 'trace' ? `${SOURCES}, and ` : '';
    const why = `${path} is of ${jobText(header.job)}, and this is ${jobText(job)}: run it ${sources}in this job, or give both the same FINALITY_JOB`;
    return { kind: 'foreign', why };
  }
  const { role, only } = Object(header.plan);
  if (role === 'effects' && Array.isArray(only) && header.build !== 'files')
    return { kind: 'unidentified', why: `${path} is only a replay of saved failures: run the whole test again` };
  switch (header.build) {
    case 'files':
      return { kind: 'counts' };
    case 'changed':
      return { kind: 'unidentified', why: `its files changed while ${path} was written: run it again` };
    case 'unknown':
      return header.kind === 'trace' ? ofStandardInput(path, job) : { kind: 'unidentified', why: sourcesAdvice(path) };
  }
}

const sourcesAdvice = (path: string): string =>
  `The gate cannot tell which files ${path} tested. Run it ${SOURCES}, or in a test with sources: ['src']`;

/** Standard input cannot be compared later, but the job shows that it is not older. */
function ofStandardInput(path: string, job: Job | null): Standing {
  if (job !== null) return { kind: 'counts' };
  const why = `${path} is of a trace from standard input, and nothing says that it is today's: check a file, or set FINALITY_JOB`;
  return { kind: 'unidentified', why };
}
