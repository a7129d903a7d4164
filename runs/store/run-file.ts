/**
 * Where RUNs are kept: NDJSON under `.finality/runs`, written while the work goes on, and as a whole once it has ended; beside it an
 * envelope with what is different each time. What is in them is decided in `reports/run`.
 */

import { closeSync, existsSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { utf8Of } from '../../model/files/encoding.ts';
import { JsonLines } from '../../model/files/json-lines.ts';
import { LineSplitter } from '../../model/files/line-splitter.ts';
import { type InputProblem, LIMITS, type Parsed, refused } from '../../model/input.ts';
import { parseJson } from '../../model/json/strict-json.ts';
import { type ReadRun, type RunEnvelope, RunReader, readEnvelope, type TimedRun } from '../../reports/index.ts';
import { readBytes, STDIN, systemReason } from '../files.ts';
import { isFolder } from '../fingerprints/target-files.ts';
import { InputError } from '../input-error.ts';
import { EVENTS, envelopePath, PENDING, RUNS, runsKept } from './run-folders.ts';

/** Also one that `--events` named, and no trace. */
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
  const runs = names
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
  const isPending = ({ path }: KeptRun): boolean => basename(dirname(path)) === basename(PENDING);
  const hasOriginal = (copy: KeptRun) =>
    runs.some((run) => !isPending(run) && isDeepStrictEqual(run.record, copy.record));
  return runs.filter((run) => !(isPending(run) && hasOriginal(run)));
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

/** `reader`: one that the caller asks afterwards how the record was left; the record must then be as it was written. */
export function readRun(path: string, reader?: RunReader): ReadRun {
  if (reader !== undefined) return readAsWritten(path, reader);
  if (path === STDIN || (existsSync(path) && !statSync(path).isFile())) return readAsSaved(path);
  const written = readAsWritten(path, new RunReader());
  if (written.ok && written.value.end !== null) return written;
  const saved = readAsSaved(path);
  if (written.ok) return saved.ok && saved.value.end !== null ? saved : written;
  /** If not even the first line could be read as it was written, the other reading knows more. */
  return saved.ok || /^(line 1)?$/.test(written.problems[0]?.pointer ?? '') ? saved : written;
}

/** A plan contains documents, which may be nested as deep as the limit themselves. */
const RECORD_NESTING = 2 * LIMITS.nesting;

/** A record that was saved again in another form. Each line is written anew as the run wrote it, so its seal still decides. */
function readAsSaved(path: string): ReadRun {
  const file = readBytes(path, LIMITS.savedRecordBytes);
  const bytes = file.ok ? utf8Of(file.value, LIMITS.savedRecordBytes) : file;
  if (!bytes.ok) return bytes;
  const lines = new JsonLines(LIMITS.recordLineBytes, { nesting: RECORD_NESTING, characters: 'any' });
  const reader = new RunReader();
  const orOtherFormat = (read: ReadRun): ReadRun => {
    const other = read.ok ? undefined : lines.otherFormat({ name: 'record of a run', kind: /^events$/ });
    return other === undefined ? read : { ok: false, problems: [other] };
  };
  for (const part of [lines.write(bytes.value), lines.end()])
    for (const each of part) {
      if (!each.ok && each.damage !== 'truncated')
        return orOtherFormat(
          refused(`line ${each.line}`, each.problem.reason, 'give the events file of a run, as it was written'),
        );
      if (!each.ok || !reader.read(JSON.stringify(each.value))) return orOtherFormat(reader.end());
    }
  return reader.end();
}

/** Whatever stands behind the last line break was being written when the process died, and counts as not written. */
function readAsWritten(path: string, reader: RunReader): ReadRun {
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

/** One that cannot be read is as good as none: nothing that counts is in it. */
export function envelopeOf(path: string): RunEnvelope | null {
  const bytes = existsSync(envelopePath(path)) ? readBytes(envelopePath(path)) : undefined;
  const json = bytes?.ok === true ? parseJson(bytes.value) : undefined;
  return json?.ok === true ? readEnvelope(json.value) : null;
}
