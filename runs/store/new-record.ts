/** A new file for the record of a run. Two runs never share one, also if the same command starts twice at once. */
import { join } from 'node:path';
import { actDigest } from '../../model/composite/digest.ts';
import type { RunHeader } from '../../reports/index.ts';
/** Not by way of its index, which loads every report. */
import { planKeyOf } from '../../reports/run/lines.ts';
import { beginFile, makeFolder } from '../files.ts';
import { EVENTS, RUNS, RUNS_ELSEWHERE, RUNS_OF_THIS_USER } from './run-folders.ts';

export interface NewRecord {
  readonly path: string;
  readonly descriptor: number;
}

/** Named after what was asked. The parts of a whole are called like it, with a number. */
export function nameOf(header: RunHeader): string {
  const { kind, shard } = header;
  const digest = actDigest(JSON.parse(planKeyOf(header))).slice('sha256:'.length, 'sha256:'.length + 10);
  return `${kind}-${digest}${shard === null ? '' : `.${shard.index}-of-${shard.of}`}`;
}

/** A job in a container often runs as another user than the one before it. The gate looks into all of these. */
const OTHERS = [RUNS_OF_THIS_USER, RUNS_ELSEWHERE];

/** `name.events.ndjson`, then `name.2.events.ndjson` and so on, which begins with `text`. Throws if none of the folders can be written. */
export function newRecord(
  name: string,
  text: string | Uint8Array,
  folder = RUNS,
  [next, ...others]: readonly string[] = OTHERS,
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
    const path = join(folder, `${count === 1 ? name : `${name}.${count}`}${EVENTS}`);
    try {
      return { path, descriptor: beginFile(path, text) };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}
