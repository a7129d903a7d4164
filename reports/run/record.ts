/**
 * The record of a run: what one command was asked, did and found, as data. Its file is NDJSON, which `lines.ts` writes
 * and `reader.ts` reads. Reports and the CI gate's decision are made from records, without running anything again.
 */

import type { Remark } from '../../properties/results/remarks/index.ts';
import type { TestForm } from '../../properties/results/test-form.ts';
import type { Check } from '../check.ts';
import type { Conclusion } from '../checks.ts';
import type { Report } from '../report.ts';
import type { Build, Job, RepositoryState } from './identity.ts';
import { migratedCheck } from './migrations/checks.ts';

export const EVENTS_FORMAT = 'composite-finality/events';
export const EVENTS_VERSION = 5;

/** A named fact. The order of facts is part of the data. */
export interface RunFact {
  readonly name: string;
  readonly value: string | number;
}

/** Part `index` of `of`, counted from 1. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

/** A file that the run used, with its digest at that time. */
export interface FileWithDigest {
  /** Relative to the working directory of the run, if the file is below it. */
  readonly path: string;
  readonly digest: string;
}

export interface RunHeader {
  /** `command`: the command was refused or died before it could say what it runs. */
  readonly kind: Report['kind'] | 'command';
  /** The release of this package. */
  readonly release: string;
  /** Null outside of a CI system if `FINALITY_JOB` is not set. */
  readonly job: Job | null;
  /** The working directory, relative to the root of the repository. Absent at the root and outside of a repository. */
  readonly folder?: string | undefined;
  /** The file that the run is about, such as a document or the tested program. CI annotations point to this file. */
  readonly artifact: string | null;
  /**
   * All files that the command named and that can change: the tested program, a document, a trace, a scenario, a draft.
   */
  readonly files: readonly FileWithDigest[];
  /** The files and folders of the tested program, as its command or `--sources` names them. A model has none. */
  readonly program?: readonly string[] | undefined;
  /** Whether `files` identify what was tested. They do not identify a service behind a URL, for example. */
  readonly build: Build;
  /**
   * The git commit at which the run began, and the uncommitted changes. This is absent without git, if the record is
   * not stored, and before version 5.
   */
  readonly code?: RepositoryState | undefined;
  /** A CI gate was to follow, so a failure may not have ended its job. */
  readonly isGated?: true | undefined;
  /** Everything that the result depends on, as JSON: equal plans give equal results. */
  readonly plan: unknown;
  /**
   * The file that describes the test, flattened to one value for each path, so that the CI gate can notice an edit.
   * This is absent if no file describes the test.
   */
  readonly test?: TestForm | undefined;
  /** Null if the run is not a shard. */
  readonly shard: Shard | null;
  /** Only `migrations/` sets and reads this field. It is never written. */
  readonly migratedFrom?: 3;
}

/** A finished unit of work, with a key that identifies it, so that a resumed run can skip it. */
export interface RunUnit {
  readonly key: string;
  readonly value: unknown;
}

export interface RunEnd {
  /** `part`: a shard, which has no conclusion without the others. */
  readonly conclusion: Conclusion | 'part';
  readonly exitCode: number;
  /** The warnings, the gaps and the notes of the run. Absent if it has none. */
  readonly remarks?: readonly Remark[] | undefined;
}

export interface RunRecord {
  readonly header: RunHeader;
  readonly units: readonly RunUnit[];
  /** The facts of the run, such as its seed and its number of schedules, or the tested program and the suite. */
  readonly about: readonly RunFact[];
  readonly checks: readonly Check[];
  /** Null if the run was killed or is still going on. */
  readonly end: RunEnd | null;
}

/**
 * What differs between equal runs: time, duration, machine. It is stored beside the record, so that equal runs have
 * equal bytes.
 */
export interface RunTimings {
  /** ms since 1970. */
  readonly startedAt: number;
  readonly endedAt: number;
  readonly host: string;
  /** The version of Node.js. */
  readonly runtime: string;
  /** Duration of each case in ms, by name. Absent if nothing was measured. */
  readonly durations?: Readonly<Record<string, number>> | undefined;
  /** It is equal for the suites of one run of a test runner, and absent for a command. */
  readonly testRun?: string | undefined;
}

/** Returns when the run has ended, as `2027-01-31 14:05 UTC`. */
export const endTimeText = ({ endedAt }: RunTimings): string =>
  `${Temporal.Instant.fromEpochMilliseconds(endedAt).toString().slice(0, 16).replace('T', ' ')} UTC`;

export interface RecordWithTimings {
  readonly record: RunRecord;
  /** Null where the record came without one. */
  readonly envelope: RunTimings | null;
  /** Says which files have changed since the run, if the caller has found any. */
  readonly whyOutdated?: string | undefined;
}

/** What tells a run from the others in a report of several. */
export function runLabelOf({ header, about }: RunRecord): string {
  const named = about.find(({ name }) => name === 'target' || name === 'subject')?.value ?? header.artifact;
  return [header.kind, header.folder, named].filter(Boolean).join(' ');
}

/** The checks of a run. A shard, and a run that never ended, get one more check, so that neither can seem to pass. */
export function checksOfRun({ header, checks: stored, end }: RunRecord): readonly Check[] {
  const checks = stored.map((check) => migratedCheck(check, header.release));
  if (end !== null && end.conclusion !== 'part') return checks;
  const whyUnfinished =
    header.kind === 'conformance' && checks.length > 0
      ? 'the run is partial: the test runner has left out some of its tests, or is still going on'
      : 'the run has no end: it was killed, or is still going on';
  const why = end === null ? whyUnfinished : 'one shard: merge it with the others';
  return [
    ...checks,
    { suite: 'run', subject: 'run', name: 'all of it ran', required: true, verdict: 'not judged', why, shows: [] },
  ];
}
