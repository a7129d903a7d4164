/**
 * Recognises the files that this tool writes or reads: policies, baselines, records and reports. They are no part of the tested code, so they are left out of
 * digests, wherever they lie. A file is recognised by its extension together with its content.
 */
import { fstatSync, type Stats } from 'node:fs';
import { undefinedIfThrows } from '../../conformance/io/launch/tree.ts';
import { utf8Of } from '../../model/files/encoding.ts';
import { LIMITS } from '../../model/input.ts';
import { OUR_JUNIT, OUR_PAGE } from '../earlier-outputs.ts';
import { readBytes } from '../files.ts';

const JSON_FILE = /\.(jsonc?|jsonl|ndjson|sarif|gz)$/;

const SIGNATURES: readonly (readonly [name: RegExp, content: RegExp])[] = [
  [JSON_FILE, /^[\s[]*\{\s*"format":\s*"composite-finality\/(events|envelope|decision|report|result)"/],
  [JSON_FILE, /^\s*\{\s*("reportFormat":\s*"CTRF"|"\$schema":\s*"[^"]*sarif)/],
  /** People edit these two, so their format need not come first. */
  [JSON_FILE, /"format"\s*:\s*"composite-finality\/(policy|baseline)"/],
  [/\.(ya?ml|gz)$/, /^(format|\{? {0,2}"format"): *["']?composite-finality\/(policy|baseline)\b/m],
  [/\.xml$/, OUR_JUNIT],
  [/\.html?$/, OUR_PAGE],
  [
    /\.md$/,
    /^###? composite-finality \w+: |^.{0,200}RFC Editor: please remove this section and the reference to RFC 7942/s,
  ],
  [/\.(txt|out)$/, /^(held|violated|inconclusive): \d|^answer +about +why$|^::(error|notice) .*title=/m],
];

function decoded(path: string): string {
  const file = readBytes(path, LIMITS.savedRecordBytes);
  const bytes = file.ok ? utf8Of(file.value, LIMITS.savedRecordBytes) : file;
  return bytes.ok ? new TextDecoder().decode(bytes.value) : '';
}

export function isFileOfThisTool(path: string, read: (path: string) => string = decoded): boolean {
  const signatures = SIGNATURES.filter(([name]) => name.test(path));
  const text = signatures.length === 0 ? '' : read(path);
  return signatures.some(([, content]) => content.test(text));
}

/** Whether this process prints into that file. It is a report too, although it may still be empty. */
export const isOwnStdoutOrStderr = ({ dev, ino }: Stats): boolean =>
  [1, 2]
    .map((stream) => undefinedIfThrows(() => fstatSync(stream)))
    .some((each) => each?.dev === dev && each.ino === ino);
