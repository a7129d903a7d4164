/** Creates a new file for the record of a run. Two runs never share a file, even if the same command starts twice at once. */
import { join } from 'node:path';
import { actDigest } from '../../model/composite/digest.ts';
import type { RunHeader } from '../../reports/index.ts';
/** The format is imported directly, since the index of `reports/run` would load every report. */
import { planKeyOf } from '../../reports/run/lines.ts';
import { createNewFile, makeFolder } from '../files.ts';
import { RECORD_EXTENSION, RUNS_FOLDER, RUNS_IN_TEMPORARY_FOLDER, RUNS_OF_THIS_USER } from './run-folders.ts';

export interface NewRecord {
  readonly path: string;
  readonly descriptor: number;
}

/** Returns a record's name, which is its kind and a digest of its plan. A shard's name also has its position, as in `.1-of-4`. */
export function recordNameOf(header: RunHeader): string {
  const { kind, shard } = header;
  const digest = actDigest(JSON.parse(planKeyOf(header))).slice('sha256:'.length, 'sha256:'.length + 10);
  return `${kind}-${digest}${shard === null ? '' : `.${shard.index}-of-${shard.of}`}`;
}

/** The fallback folders. A job in a container often runs as another user than the job before it. The gate looks into all of them. */
const FALLBACK_FOLDERS = [RUNS_OF_THIS_USER, RUNS_IN_TEMPORARY_FOLDER];

/** Creates `name.events.ndjson`, or else `name.2.events.ndjson` and so on, and writes `text` into it. It throws if no folder can be written. */
export function newRecord(
  name: string,
  text: string | Uint8Array,
  folder = RUNS_FOLDER,
  [next, ...others]: readonly string[] = FALLBACK_FOLDERS,
): NewRecord {
  try {
    return newRecordIn(folder, name, text);
  } catch (error) {
    if (next === undefined) throw error;
    return newRecord(name, text, next, others);
  }
}

function newRecordIn(folder: string, name: string, text: string | Uint8Array): NewRecord {
  makeFolder(folder);
  for (let count = 1; ; count++) {
    const path = join(folder, `${count === 1 ? name : `${name}.${count}`}${RECORD_EXTENSION}`);
    try {
      return { path, descriptor: createNewFile(path, text) };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}
