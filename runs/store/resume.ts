/**
 * `--resume`: finds the record of the killed run, and decides whether its finished units can be used.
 *
 * A record's `end` is null until its run has finished. The kind `conformance` is a run of `finality test`, and `planKeyOf` is equal for runs that were asked
 * the same.
 */
import { existsSync } from 'node:fs';
import { isOfSameCode, isSameJob, jobText, planKeyOf, type RunHeader, type RunUnit } from '../../reports/index.ts';
import { isViolated } from '../../reports/policy/gate.ts';
import { InputError, usageError } from '../input-error.ts';
import { notice } from '../notices.ts';
import { recordsOfSamePlan } from './other-records.ts';
import { readRun } from './run-file.ts';
import { removeRecordWithEnvelope, runName } from './run-folders.ts';

export interface KilledRun {
  readonly path: string;
  readonly header: RunHeader;
  readonly units: readonly RunUnit[];
}

/** Returns the killed run to go on with. It returns undefined if that run has finished nothing, or, with a notice of why, cannot be resumed. */
export function prepareResume(header: RunHeader, events: string | undefined): KilledRun | undefined {
  const path = events ?? recordsOfSamePlan(header).findLast(isUnfinished);
  if (path === undefined || !existsSync(path)) {
    notice(`--resume: there is no run of this command that was killed, so it begins anew`);
    return undefined;
  }
  const read = readRun(path);
  if (!read.ok) throw new InputError(path, read.problems);
  const { header: earlier, units, checks, end } = read.value;
  /** Releases differ in what they judge, so one run never has the work of two. The old record is kept for the gate. */
  if (earlier.release !== header.release && earlier.kind === header.kind) {
    notice(
      `--resume: ${runName(path)} is of finality ${earlier.release}, which judged other things, so it begins anew`,
    );
    return undefined;
  }
  if (!isSameRun(earlier, header))
    throw usageError(`--resume: ${path} is the record of another run; give it the same options, or another --events`);
  if (end !== null) {
    notice(`--resume: ${runName(path)} had ended, so it begins anew`);
    return undefined;
  }
  /** A simulation depends on its plan alone. A test of a real program also depends on its job and its repository. */
  if (header.kind === 'conformance' && !isSameJob(earlier.job, header.job)) {
    notice(
      `--resume: ${runName(path)} is of ${jobText(earlier.job)}, where other things may be around the target, so it begins anew`,
    );
    notice('  If both jobs belong together, give them the same FINALITY_JOB.');
    return undefined;
  }
  if (header.kind === 'conformance' && !isOfSameCode(earlier, header)) {
    notice(`--resume: the repository has changed since ${runName(path)}, so it begins anew`);
    return undefined;
  }
  notice(`goes on with ${runName(path)}: ${units.length} pieces of work are done`);
  if (units.length > 0) return { path, header: earlier, units };
  /** The killed run had finished nothing. Its record is removed, since the new run takes its place, unless it has a violation. */
  if (events === undefined && !checks.some(isViolated)) removeRecordWithEnvelope(path);
  return undefined;
}

const isSameRun = (a: RunHeader, b: RunHeader): boolean =>
  planKeyOf(a) === planKeyOf(b) && JSON.stringify(a.shard) === JSON.stringify(b.shard);

function isUnfinished(path: string): boolean {
  const read = readRun(path);
  return read.ok && read.value.end === null;
}
