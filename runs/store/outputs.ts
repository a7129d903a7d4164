/** An output replaces only an earlier output of its kind: `--events journal.ndjson` must not cost the journal. */
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { OUR_TABLES } from '../earlier-outputs.ts';
import { readRun } from './run-file.ts';

/** By option: what its file is, and how such a file begins. A run that was killed may have left half a line. */
const KINDS = {
  events: { name: 'record of a run', start: /^\{\s*("format":\s*"composite-finality\/events"|[\w":/-]*$)/ },
  html: { name: 'HTML page', start: /^<(!doctype html|html)/i },
  junit: { name: 'JUnit report', start: /^(<\?xml[^>]*>\s*)?<testsuite/ },
  summary: { name: 'summary of a gate', start: /^## composite-finality / },
  tables: { name: 'file of transition tables', start: OUR_TABLES },
  writePolicy: { name: 'policy', start: /composite-finality\/policy/ },
} as const;

export type Outputs = { readonly [option in keyof typeof KINDS]?: string };

/** Why one of these files must not be written; undefined if all may be. */
export function whyOutputMayNotBeOverwritten(outputs: Outputs): string | undefined {
  for (const [option, { name, start }] of Object.entries(KINDS)) {
    const path = outputs[option as keyof Outputs];
    if (path === undefined) continue;
    const text = startOf(path);
    // A record that gzip or `jq` has saved begins in another way.
    const isOurs = text === '' || start.test(text) || (option === 'events' && readRun(path).ok);
    if (!isOurs)
      return `${path} exists and is no ${name}, so it is left as it is: name another file to write to, or remove it`;
  }
  return undefined;
}

/** Empty for a device, a pipe and a file that cannot be read: the write reports what is wrong with those. */
function startOf(path: string): string {
  let descriptor: number | undefined;
  try {
    if (!statSync(path).isFile()) return '';
    descriptor = openSync(path, 'r');
    const bytes = Buffer.alloc(1_024);
    return legacyHookDecode(bytes.subarray(0, readSync(descriptor, bytes))).trim();
  } catch {
    return '';
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
