/**
 * Finds and reads the records of runs. `reports/run` defines their format. A record may have been saved anew, for
 * example by `jq`, by an editor that changes the encoding, or by gzip. The digests in its lines still prove its content.
 */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isGzip, utf8Of } from '../../model/files/encoding.ts';
import { type JsonLine, JsonLines } from '../../model/files/json-lines.ts';
import { type InputProblem, LIMITS, type Parsed, parsed, refused } from '../../model/input.ts';
import { parseJson } from '../../model/json/strict-json.ts';
import { type ReadRun, type RecordWithTimings, RunReader, type RunTimings, readEnvelope } from '../../reports/index.ts';
import { chunksOf, fileErrorText, readBytes, STDIN } from '../files.ts';
import { isFolder } from '../fingerprints/target-files.ts';
import { InputError } from '../input-error.ts';
import { envelopePath, RECORD_EXTENSION, RUNS_FOLDER, storedRecordPaths } from './run-folders.ts';

/** Matches the file of a record, also one that `--events` has named. It does not match the file of a trace. */
const RECORD = /(?<!\.trace)\.ndjson(?:\.gz)?$/;

const ONLY_IF_STORED = 'A suite in a test runner leaves a record only with the option store: true';

export interface KeptRun extends RecordWithTimings {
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

/** Returns the record that was written last, and those of the other suites of its test run. In watch mode a suite runs often, so only the last record of each plan counts. */
function latestRuns(): readonly KeptRun[] {
  const latest = runFrom('latest');
  const testRun = latest.envelope?.testRun;
  if (testRun === undefined) return [latest];
  const runs = storedRecordPaths()
    .filter((path) => envelopeOf(path)?.testRun === testRun)
    .map(runFrom);
  return [...new Map(runs.map((run) => [JSON.stringify(run.record.header.plan), run])).values()];
}

/** A folder stands for all records in it and below, as artifacts of several jobs are unpacked. */
export function runsFrom(names: readonly string[]): readonly KeptRun[] {
  return names
    .flatMap((name) => {
      /** The usual folder is made by the first run, so it is no wrong path if it is missing. */
      if (!isFolder(name) && resolve(name) !== resolve(RUNS_FOLDER)) return [name];
      const files = isFolder(name) ? readdirSync(name, { recursive: true, encoding: 'utf8' }) : [];
      const records = files.filter((file) => RECORD.test(file));
      if (records.length > 0) return records.toSorted().map((file) => join(name, file));
      const remedy = `run a test first. ${ONLY_IF_STORED}. In a pipeline, see whether its step was skipped, or ran in another folder`;
      return refuse(name, [{ pointer: '', reason: 'no record of a run lies in this folder', remedy }]);
    })
    .flatMap((name) => (name === 'latest' ? latestRuns() : runFrom(name)));
}

function refuse(name: string, problems: readonly InputProblem[]): never {
  throw new InputError(name, problems);
}

function runPath(name: string): Parsed<string> {
  if (name === 'latest') {
    const newest = storedRecordPaths().at(-1);
    return newest === undefined
      ? refused(
          '',
          `there is no run in ${RUNS_FOLDER}`,
          `run something first, or give the path of an events file. ${ONLY_IF_STORED}`,
        )
      : { ok: true, value: newest };
  }
  const kept = join(RUNS_FOLDER, `${name}${RECORD_EXTENSION}`);
  return { ok: true, value: !existsSync(name) && existsSync(kept) ? kept : name };
}

/** A plan contains documents, which may be nested as deep as the limit themselves. */
const recordLines = (): JsonLines =>
  new JsonLines(LIMITS.recordLineBytes, { nesting: 2 * LIMITS.nesting, characters: 'any' });

/** Reads a record that is not in a file. */
export const runInText = (text: string): ReadRun => readLines([Buffer.from(text)], recordLines(), new RunReader());

/** Afterwards, `reader` knows whether the run was interrupted. */
export function readRun(path: string, reader: RunReader = new RunReader()): ReadRun {
  const lines = recordLines();
  let read: ReadRun;
  try {
    const chunks = unpackedChunksOf(path);
    read = chunks.ok ? readLines(chunks.value, lines, reader) : chunks;
  } catch (error) {
    return refused('', fileErrorText(error), 'check the path and its permissions');
  }
  /** If the file is of another known format, such as a trace, the problem says so. */
  const other = read.ok ? undefined : lines.otherFormat({ name: 'record of a run', kind: /^events$/ });
  return other === undefined ? read : { ok: false, problems: [other] };
}

function readLines(chunks: Iterable<Uint8Array>, lines: JsonLines, reader: RunReader): ReadRun {
  const damaged = ({ line, problem }: JsonLine & { ok: false }): ReadRun =>
    refused(`line ${line}`, problem.reason, 'give the events file of a run, as it was written');
  for (const chunk of chunks)
    for (const each of lines.write(chunk)) {
      if (!each.ok) return damaged(each);
      if (!reader.read(each.value)) return reader.end();
    }
  for (const each of lines.end()) {
    if (each.ok) reader.read(each.value);
    // A last line without its line break was being written when the process died. The record ends before that line.
    else if (each.damage !== 'truncated' && (each.line === 1 || each.text.endsWith('\n'))) return damaged(each);
  }
  return reader.end();
}

/** A plain file is read piece by piece, so it may have any size. */
function unpackedChunksOf(path: string): Parsed<Iterable<Uint8Array>> {
  const isFile = path !== STDIN && existsSync(path) && statSync(path).isFile();
  const [head] = isFile ? chunksOf(path) : [];
  if (head !== undefined && !isGzip(head)) return parsed(chunksOf(path));
  const file = readBytes(path, LIMITS.savedRecordBytes);
  const bytes = file.ok ? utf8Of(file.value, LIMITS.savedRecordBytes) : file;
  return bytes.ok ? parsed([bytes.value]) : bytes;
}

/** The envelope beside a record, or null. One that cannot be read is as good as none, since no verdict is in it. */
export function envelopeOf(path: string): RunTimings | null {
  const bytes = existsSync(envelopePath(path)) ? readBytes(envelopePath(path)) : undefined;
  const json = bytes?.ok === true ? parseJson(bytes.value) : undefined;
  return json?.ok === true ? readEnvelope(json.value) : null;
}
