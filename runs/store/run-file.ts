/**
 * Where RUNs are kept: NDJSON under `.finality/runs`, written while the work goes on, and as a whole once it has ended; beside it an
 * envelope with what is different each time. What is in them is decided in `reports/run`.
 */
import { closeSync, existsSync, openSync, readdirSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { type InputProblem, type Parsed, refused } from '../../model/input.ts';
import { parseJson } from '../../model/json/strict-json.ts';
import { type ReadRun, type RunEnvelope, RunReader, type RunRecord, readEnvelope } from '../../reports/index.ts';
import { LineSplitter } from '../../sims/traces/line-splitter.ts';
import { readBytes, systemReason } from '../files.ts';
import { isFolder } from '../fingerprints/target-files.ts';
import { InputError } from '../input-error.ts';
import { EVENTS, envelopePath, RUNS, runsKept } from './run-folders.ts';

/** A block of 5,000 runs takes 60 kB; a schedule of a sink under test seldom more. */
const LONGEST_LINE = 16 * 2 ** 20;

/** Also one that `--events` named, and no trace. */
const RECORD = /(?<!\.trace)\.ndjson$/;

export interface KeptRun {
  readonly path: string;
  readonly record: RunRecord;
  /** Null where it came without one. */
  readonly envelope: RunEnvelope | null;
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
      if (!isFolder(name)) return [name];
      const records = readdirSync(name, { recursive: true, encoding: 'utf8' }).filter((file) => RECORD.test(file));
      if (records.length > 0) return records.toSorted().map((file) => join(name, file));
      return refuse(name, [
        { pointer: '', reason: 'no record of a run lies in this folder', remedy: 'run something first' },
      ]);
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

/** Whatever stands behind the last line break was being written when the process died, and counts as not written. */
/** `reader`: one that the caller asks afterwards how the record was left. */
export function readRun(path: string, reader = new RunReader()): ReadRun {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, 'r');
    const splitter = new LineSplitter(LONGEST_LINE);
    const chunk = new Uint8Array(256 * 1024);
    const text = new TextDecoder('utf-8', { fatal: true });
    for (let count = readSync(descriptor, chunk); count > 0; count = readSync(descriptor, chunk)) {
      for (const split of splitter.feed(chunk.subarray(0, count))) {
        if (split.kind === 'too long')
          return refused('', `a line is longer than ${LONGEST_LINE} bytes`, 'give the events file of a run');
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
