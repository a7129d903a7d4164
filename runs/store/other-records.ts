/**
 * What a run does with the records of earlier runs. The record of a failed or killed run is kept, so that a retry cannot
 * hide a failure from the gate. A record is removed only if it stands for missing work that a later run has done, and has no
 * violation that the later run lacks:
 *
 * | The earlier record | is removed once |
 * | --- | --- |
 * | the placeholder of a command | the same command opens a run |
 * | a suite whose program was missing | the same suite has run |
 * | a run that a person or a test runner has interrupted | the same plan is complete |
 * | an interrupted run of a few cases | all cases of its suite have run |
 *
 * A record's `end` is null until its run has finished, and has the conclusion `part` for a shard. The kind `conformance` is a run of `finality test`.
 */
import { hash } from 'node:crypto';
import { closeSync, existsSync, lstatSync, readFileSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isObject } from '../../conformance/io/values.ts';
import { INTERRUPTED_LINE, type RunFact, type RunHeader, RunReader, type RunRecord } from '../../reports/index.ts';
import { hasViolationsOf, isViolated } from '../../reports/policy/gate.ts';
import { isOfSameSuite } from '../../reports/policy/policy.ts';
import { hasAllCases, isShortRun } from '../../reports/run/short-run.ts';
import { readBytes } from '../files.ts';
import { lackedItsProgram } from '../fingerprints/absent-program.ts';
import { notice } from '../notices.ts';
import { newRecord, recordNameOf } from './new-record.ts';
import { readRun } from './run-file.ts';
import { RECORD_EXTENSION, removeRecordWithEnvelope, runName, storedRecordPaths } from './run-folders.ts';

/**
 * Call it before `--events` overwrites `path`. If the record there has failed, or was killed after some work, it is
 * copied into the store, where the gate finds it.
 */
export function saveRecordBeforeOverwrite(path: string): void {
  const read = existsSync(path) && lstatSync(path).isFile() ? readRun(path) : undefined;
  if (read?.ok !== true) return;
  const { header, units, checks, end } = read.value;
  const isHarmless = end === null ? units.length === 0 && !checks.some(isViolated) : end.exitCode === 0;
  /** The record may have been saved as UTF-16 or gzip. */
  const bytes = readFileSync(path);
  if (isHarmless || recordsOfSamePlan(header).some((other) => readFileSync(other).equals(bytes))) return;
  const kept = newRecord(recordNameOf(header), bytes);
  closeSync(kept.descriptor);
  const place = end === null ? kept.path : renameByContent(kept.path, header, bytes);
  notice(`${path} held a run that ${end === null ? 'was killed' : 'did not hold'}; it is kept as ${place}`);
}

/** Gives a complete record its final name, and returns its path. It removes the interrupted runs of the same plan. */
export function renameCompleteRecord(path: string, record: RunRecord, text: string): string {
  const { header } = record;
  const others = recordsOfSamePlan(header).filter((other) => other !== path && dirname(other) === dirname(path));
  for (const other of others) {
    const interrupted = interruptedRunAt(other);
    if (interrupted !== undefined && hasViolationsOf(record, interrupted)) removeRecordWithEnvelope(other);
  }
  return renameByContent(path, header, text);
}

/**
 * A complete record is named after what is in it, so that the records of several machines can be unpacked into one folder: equal runs are equal
 * bytes and one file, and no other run has that name.
 */
function renameByContent(path: string, header: RunHeader, text: string | Uint8Array): string {
  const content = hash('sha256', text).slice(0, 10);
  const named = join(dirname(path), `${recordNameOf(header)}.${content}${RECORD_EXTENSION}`);
  renameSync(path, named);
  return named;
}

/** Removes the placeholders of this command: its own, and those of earlier attempts. `about` identifies the command. */
export function removePlaceholders(about: readonly RunFact[] | undefined): void {
  if (about === undefined) return;
  for (const path of storedRecordPaths().filter((each) => runName(each).startsWith('command-'))) {
    const read = readRun(path);
    if (read.ok && JSON.stringify(read.value.about) === JSON.stringify(about)) removeRecordWithEnvelope(path);
  }
}

/** Removes the records of the same suite that never began because the target's program was missing. */
export function removeRunsThatLackedProgram(record: RunRecord): void {
  if (record.header.kind !== 'conformance' || record.end?.conclusion === 'part' || lackedItsProgram(record)) return;
  for (const path of storedRecordPaths().filter((each) => runName(each).startsWith('conformance-'))) {
    const read = readRun(path);
    if (read.ok && lackedItsProgram(read.value) && suiteOf(read.value) === suiteOf(record))
      removeRecordWithEnvelope(path);
  }
}

/** Removes the interrupted runs of a few cases of the same suite, if `record` has all cases. */
export function removeInterruptedShortRuns(record: RunRecord): void {
  if (!hasAllCases(record) || record.end?.conclusion === 'part') return;
  for (const path of storedRecordPaths().filter((each) => runName(each).startsWith('conformance-'))) {
    const interrupted = interruptedRunAt(path);
    if (interrupted === undefined || !isShortRun(interrupted)) continue;
    if (isOfSameSuite(interrupted, record) && hasViolationsOf(record, interrupted)) removeRecordWithEnvelope(path);
  }
}

/** The plan without the digest of the program, which a run that never began cannot share with one that did. */
const suiteOf = ({ header: { plan } }: RunRecord): string =>
  JSON.stringify({ ...(isObject(plan) && plan), digest: null });

/**
 * The records of the same plan and shard, the latest last. Each is called `NAME`, `NAME.2` and so on while it is
 * unfinished, and `NAME.HASH` once it is complete.
 */
export function recordsOfSamePlan(header: RunHeader): readonly string[] {
  const name = recordNameOf(header);
  return storedRecordPaths().filter((path) => {
    const [, suffix] = runName(path).split(`${name}.`);
    return runName(path) === name || (suffix !== undefined && /^[\da-f]+$/.test(suffix));
  });
}

/** Returns the record if its run was interrupted. */
function interruptedRunAt(path: string): RunRecord | undefined {
  /** Searching costs a fraction of reading, and few records have that line. */
  const bytes = readBytes(path, Number.MAX_SAFE_INTEGER);
  if (!bytes.ok || !Buffer.from(bytes.value).includes(INTERRUPTED_LINE)) return undefined;
  const reader = new RunReader();
  const read = readRun(path, reader);
  return read.ok && reader.isInterrupted ? read.value : undefined;
}
