/**
 * Finds and reads the records of runs. `reports/run` defines their format.
 *
 * A record is normally *exact*: it has the bytes that its run wrote, one JSON value on each line. It may also be
 * *reformatted*, for example by `jq`, by an editor that changes the encoding, or by gzip. The digests in its lines
 * still prove its content.
 */

import { closeSync, existsSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { utf8Of } from '../../model/files/encoding.ts';
import { JsonLines } from '../../model/files/json-lines.ts';
import { LineSplitter } from '../../model/files/line-splitter.ts';
import { type InputProblem, LIMITS, type Parsed, refused } from '../../model/input.ts';
import { parseJson } from '../../model/json/strict-json.ts';
import { type ReadRun, type RunEnvelope, RunReader, readEnvelope, type TimedRun } from '../../reports/index.ts';
import { readBytes, STDIN, systemReason } from '../files.ts';
import { isFolder } from '../fingerprints/target-files.ts';
import { InputError } from '../input-error.ts';
import { EVENTS, envelopePath, RUNS, runsKept } from './run-folders.ts';

/** Matches the file of a record, also one that `--events` has named. It does not match the file of a trace. */
const RECORD = /(?<!\.trace)\.ndjson(?:\.gz)?$/;

export interface KeptRun extends TimedRun {
  readonly path: string;
}

/** By path, by its name under `.finality/runs`, or `latest`: the one that was written last. */
export function runFrom(name: string): KeptRun {
  const path = runPath(name);
  if (!path.ok) return refuse(name, path.problems);
  const read = readRun(path.value);
  if (!read.ok) return refuse(name, read.problems);
  return { path: path.value, record: read.value, envelope: envelopeOf(path.value) };
}

/** A folder stands for all records in it and below, as artifacts of several jobs are unpacked. */
export function runsFrom(names: readonly string[]): readonly KeptRun[] {
  return names
    .flatMap((name) => {
      /** The usual folder is made by the first run, so it is no wrong path if it is missing. */
      if (!isFolder(name) && resolve(name) !== resolve(RUNS)) return [name];
      const files = isFolder(name) ? readdirSync(name, { recursive: true, encoding: 'utf8' }) : [];
      const records = files.filter((file) => RECORD.test(file));
      if (records.length > 0) return records.toSorted().map((file) => join(name, file));
      const remedy = 'run a test first. In a pipeline, see whether its step was skipped, or ran in another folder';
      return refuse(name, [{ pointer: '', reason: 'no record of a run lies in this folder', remedy }]);
    })
    .map(runFrom);
}

function refuse(name: string, problems: readonly InputProblem[]): never {
  throw new InputError(name, problems);
}

function runPath(name: string): Parsed<string> {
  if (name === 'latest') {
    const newest = runsKept().at(-1);
    return newest === undefined
      ? refused('', `there is no run in ${RUNS}`, 'run something first, or give the path of an events file')
      : { ok: true, value: newest };
  }
  const kept = join(RUNS, `${name}${EVENTS}`);
  return { ok: true, value: !existsSync(name) && existsSync(kept) ? kept : name };
}

/** Reads a record in either form. The exact reading is tried first, since it streams and so takes records of any size. */
export function readRun(path: string): ReadRun {
  const isStream = path === STDIN || (existsSync(path) && !statSync(path).isFile());
  if (isStream) return readReformatted(path);
  const exact = readExact(path, new RunReader());
  if (isComplete(exact)) return exact;
  const reformatted = readReformatted(path);
  /** The record only seems unfinished if a tool has dropped its last line break. */
  if (exact.ok) return isComplete(reformatted) ? reformatted : exact;
  if (reformatted.ok) return reformatted;
  /** Both have failed. The problem of the exact reading says more, unless that has not got past the first line. */
  const failedAt = exact.problems[0]?.pointer ?? '';
  return failedAt === '' || failedAt === 'line 1' ? reformatted : exact;
}

const isComplete = (read: ReadRun): boolean => read.ok && read.value.end !== null;

/** A plan contains documents, which may be nested as deep as the limit themselves. */
const RECORD_NESTING = 2 * LIMITS.nesting;

/**
 * Parses each value, and gives it to the reader in the form in which the run wrote it, so that the digests can be
 * checked.
 */
function readReformatted(path: string): ReadRun {
  const file = readBytes(path, LIMITS.savedRecordBytes);
  const bytes = file.ok ? utf8Of(file.value, LIMITS.savedRecordBytes) : file;
  if (!bytes.ok) return bytes;
  const lines = new JsonLines(LIMITS.recordLineBytes, { nesting: RECORD_NESTING, characters: 'any' });
  const reader = new RunReader();
  /** If the file is of another known format, such as a trace, the problem says so. */
  const orOtherFormat = (read: ReadRun): ReadRun => {
    const other = read.ok ? undefined : lines.otherFormat({ name: 'record of a run', kind: /^events$/ });
    return other === undefined ? read : { ok: false, problems: [other] };
  };
  for (const part of [lines.write(bytes.value), lines.end()])
    for (const each of part) {
      /** A truncated last value is tolerated: the record ends before it. */
      if (!each.ok && each.damage !== 'truncated')
        return orOtherFormat(
          refused(`line ${each.line}`, each.problem.reason, 'give the events file of a run, as it was written'),
        );
      if (!each.ok || !reader.read(JSON.stringify(each.value))) return orOtherFormat(reader.end());
    }
  return reader.end();
}

/**
 * Reads a record as its run wrote it. What follows the last line break was being written when the process died, and is
 * ignored. Afterwards, `reader` knows the last digest, and whether the run was interrupted.
 */
export function readExact(path: string, reader: RunReader): ReadRun {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, 'r');
    const splitter = new LineSplitter(LIMITS.recordLineBytes);
    const chunk = new Uint8Array(256 * 1024);
    const text = new TextDecoder('utf-8', { fatal: true });
    for (let count = readSync(descriptor, chunk); count > 0; count = readSync(descriptor, chunk)) {
      for (const split of splitter.feed(chunk.subarray(0, count))) {
        if (split.kind === 'too long')
          return refused('', `a line is longer than ${LIMITS.recordLineBytes} bytes`, 'give the events file of a run');
        if (!reader.read(text.decode(split.bytes))) return reader.end();
      }
    }
    return reader.end();
  } catch (error) {
    if (error instanceof TypeError) return refused('', 'this is not UTF-8', 'give the events file of a run');
    return refused('', systemReason(error), 'check the path and its permissions');
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** The envelope beside a record, or null. One that cannot be read is as good as none, since no verdict is in it. */
export function envelopeOf(path: string): RunEnvelope | null {
  const bytes = existsSync(envelopePath(path)) ? readBytes(envelopePath(path)) : undefined;
  const json = bytes?.ok === true ? parseJson(bytes.value) : undefined;
  return json?.ok === true ? readEnvelope(json.value) : null;
}
