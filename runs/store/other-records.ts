/** What a run does with the records of earlier ones: it goes on with one that was killed, and never replaces one that did not hold. */
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  INTERRUPTED_LINE,
  isOfSameCode,
  isSameJob,
  jobText,
  type Named,
  planKeyOf,
  type RunHeader,
  RunReader,
  type RunRecord,
  type RunUnit,
} from '../../reports/index.ts';
import { isOfSameSuite } from '../../reports/policy/policy.ts';
import { hasAllCases, isShortRun } from '../../reports/run/short-run.ts';
import { readBytes } from '../files.ts';
import { neverBegan } from '../fingerprints/absent-program.ts';
import { InputError, usageError } from '../input-error.ts';
import { notice } from '../notices.ts';
import { nameOf, newRecord } from './new-record.ts';
import { readRun } from './run-file.ts';
import { EVENTS, remove, runName, runsKept } from './run-folders.ts';

export interface KilledRun {
  readonly path: string;
  readonly units: readonly RunUnit[];
  readonly lastDigest: string;
}

/** The run that `--resume` goes on with, or undefined where it begins anew; stderr says why. */
export function killedRun(header: RunHeader, events: string | undefined): KilledRun | undefined {
  const path = events ?? recordsLike(header).findLast((each) => readEnd(each) === null);
  if (path === undefined || !existsSync(path)) {
    notice(`--resume: there is no run of this command that was killed, so it begins anew`);
    return undefined;
  }
  const reader = new RunReader();
  const read = readRun(path, reader);
  if (!read.ok) throw new InputError(path, read.problems);
  const { header: then, units, end } = read.value;
  /** Releases differ in what they judge, so one run never has the work of two. `keepDisplaced` keeps the record. */
  if (then.release !== header.release && then.kind === header.kind) {
    notice(`--resume: ${runName(path)} is of finality ${then.release}, which judged other things, so it begins anew`);
    return undefined;
  }
  if (!isSameRun(then, header))
    throw usageError(`--resume: ${path} is the record of another run; give it the same options, or another --events`);
  if (end !== null) {
    notice(`--resume: ${runName(path)} had ended, so it begins anew`);
    return undefined;
  }
  /** A campaign depends on its plan alone; a target also on what is around it. */
  if (header.kind === 'conformance' && !isSameJob(then.job, header.job)) {
    notice(
      `--resume: ${runName(path)} is of ${jobText(then.job)}, where other things may be around the target, so it begins anew`,
    );
    notice('  If both jobs belong together, give them the same FINALITY_JOB.');
    return undefined;
  }
  if (header.kind === 'conformance' && !isOfSameCode(then, header)) {
    notice(`--resume: the repository has changed since ${runName(path)}, so it begins anew`);
    return undefined;
  }
  notice(`goes on with ${runName(path)}: ${units.length} pieces of work are done`);
  if (units.length > 0) return { path, units, lastDigest: reader.lastDigest };
  /** Killed before its first piece of work was done: the run that begins now is the one that was asked to go on. */
  if (events === undefined) remove(path);
  return undefined;
}

/** Before `--events` writes over a record that did not hold: it is moved to the others, where the gate finds it. */
export function keepDisplaced(path: string): void {
  const read = existsSync(path) && lstatSync(path).isFile() ? readRun(path) : undefined;
  if (read?.ok !== true) return;
  const { header, units, end } = read.value;
  const isHarmless = end === null ? units.length === 0 : end.exitCode === 0;
  const text = readFileSync(path, 'utf8');
  if (isHarmless || recordsLike(header).some((other) => readFileSync(other, 'utf8') === text)) return;
  const kept = newRecord(nameOf(header));
  writeFileSync(kept.descriptor, text);
  const place = end === null ? kept.path : namedByContent(kept.path, header, text);
  notice(`${path} held a run that ${end === null ? 'was killed' : 'did not hold'}; it is kept as ${place}`);
}

/** The path of a record that is complete now. A run of the same that a person stopped has been done after all. */
export function settled(path: string, header: RunHeader, text: string): string {
  const others = recordsLike(header).filter((other) => other !== path && dirname(other) === dirname(path));
  for (const other of others.filter(wasInterrupted)) remove(other);
  return namedByContent(path, header, text);
}

/**
 * A complete record is named after what is in it, so that the records of several machines can be unpacked into one folder: equal runs are equal
 * bytes and one file, and no other run has that name.
 */
function namedByContent(path: string, header: RunHeader, text: string): string {
  const content = createHash('sha256').update(text).digest('hex').slice(0, 10);
  const named = join(dirname(path), `${nameOf(header)}.${content}${EVENTS}`);
  renameSync(path, named);
  return named;
}

/** The records that a command left when it was refused, and that say the same about it: it has begun now. */
export function removeRefused(about: readonly Named[] | undefined): void {
  if (about === undefined) return;
  for (const path of runsKept().filter((each) => runName(each).startsWith('command-'))) {
    const read = readRun(path);
    if (read.ok && JSON.stringify(read.value.about) === JSON.stringify(about)) remove(path);
  }
}

/** The records of the same suite that never began, because the target's program was not there: it has begun now. */
export function removeNeverBegun(record: RunRecord): void {
  if (record.header.kind !== 'conformance' || record.end?.conclusion === 'part' || neverBegan(record)) return;
  for (const path of runsKept().filter((each) => runName(each).startsWith('conformance-'))) {
    const read = readRun(path);
    if (read.ok && neverBegan(read.value) && suiteOf(read.value) === suiteOf(record)) remove(path);
  }
}

/** The short runs of the same suite that a person has stopped or filtered: the whole run has now done their work. */
export function removeInterruptedShortRuns(record: RunRecord): void {
  if (!hasAllCases(record) || record.end?.conclusion === 'part') return;
  for (const path of runsKept().filter((each) => runName(each).startsWith('conformance-') && wasInterrupted(each))) {
    const read = readRun(path);
    if (read.ok && isShortRun(read.value) && isOfSameSuite(read.value, record)) remove(path);
  }
}

/** What was asked, of whatever build: no part of any had run. */
const suiteOf = ({ header: { plan } }: RunRecord): string => JSON.stringify({ ...Object(plan), digest: null });

/** The records of the same question, the latest last. */
function recordsLike(header: RunHeader): readonly string[] {
  const name = nameOf(header);
  return runsKept().filter((path) => {
    const [, which] = runName(path).split(`${name}.`);
    return runName(path) === name || (which !== undefined && /^[\da-f]+$/.test(which));
  });
}

const isSameRun = (a: RunHeader, b: RunHeader): boolean =>
  planKeyOf(a) === planKeyOf(b) && JSON.stringify(a.shard) === JSON.stringify(b.shard);

function readEnd(path: string) {
  const read = readRun(path);
  return read.ok ? read.value.end : undefined;
}

function wasInterrupted(path: string): boolean {
  /** Searching costs a fraction of reading, and few records have that line. */
  const bytes = readBytes(path, Number.MAX_SAFE_INTEGER);
  if (!bytes.ok || !Buffer.from(bytes.value).includes(INTERRUPTED_LINE)) return false;
  const reader = new RunReader();
  return readRun(path, reader).ok && reader.isInterrupted;
}
