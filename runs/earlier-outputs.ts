/**
 * A run that is refused, is killed or cannot write must not leave the green report of the run before it. So each run begins by
 * removing the reports, the page, the tables and the record that it is asked to write. Any file that we have not written stays.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { normalize } from 'node:path';
import { fileErrorText, regularFileBehindLinks } from './files.ts';
import { badInput } from './input-error.ts';

export const OUR_JUNIT = /^(<\?xml[^>]*>\s*)?<testsuites name="composite-finality/;
export const OUR_PAGE = /^<!doctype html>.*<script type="application\/json" id="data">\{"timelines":/s;
export const OUR_TABLES = /^\{\s*"format":\s*"composite-finality\/tables"/;
const OUR_MARKDOWN = /^###? composite-finality \w+: /;
const OUR_JSON = /^[\s[]*\{\s*"format":\s*"composite-finality\/report"/;
const OUR_CTRF = /^\{\s*"reportFormat":\s*"CTRF",[^{]*"generatedBy":\s*"composite-finality /;
const OUR_SARIF =
  /^\{\s*"\$schema":\s*"[^"]*sarif[^[]*\[\s*\{\s*"tool":\s*\{\s*"driver":\s*\{\s*"name":\s*"composite-finality"/;

/**
 * Only a record that has finished with exit code 0 is removed. `--resume` may still need an unfinished one, and `saveRecordBeforeOverwrite` keeps a failed one
 * for the CI gate, so that a retry cannot hide the failure.
 */
const OUR_GREEN_RECORD =
  /^\{"format":"composite-finality\/events".*\n\{"event":"finished"[^\n{]*"exitCode":0\b[^\n]*\s*$/s;

/** By option: the kinds of file that it writes. `output` is that of `finality report`, and `summary` that of `finality gate`. */
const KINDS = {
  junit: [OUR_JUNIT],
  html: [OUR_PAGE],
  tables: [OUR_TABLES],
  events: [OUR_GREEN_RECORD],
  output: [OUR_JUNIT, OUR_PAGE, OUR_MARKDOWN, OUR_JSON, OUR_CTRF, OUR_SARIF],
  summary: [OUR_MARKDOWN],
} as const;

/** The file behind `path`, if it is of one of these kinds. A file that cannot be read is not known to be ours. */
function ourFileAt(path: string, kinds: readonly RegExp[]): string | undefined {
  try {
    const file = regularFileBehindLinks(path);
    const text = file !== undefined && existsSync(file) ? readFileSync(file, 'utf8') : '';
    return kinds.some((kind) => kind.test(text)) ? file : undefined;
  } catch {
    return undefined;
  }
}

function removeOurs(path: string, kinds: readonly RegExp[]): void {
  const file = ourFileAt(path, kinds);
  try {
    if (file !== undefined) rmSync(file, { force: true });
  } catch (error) {
    throw badInput(
      `${path} has the result of an earlier run, and cannot be removed: ${fileErrorText(error)}`,
      'Remove it, or name another file.',
    );
  }
}

/** Removes the earlier outputs that the options of a library function name. */
export function removeEarlierOutputs(
  options: { readonly [Option in 'junit' | 'html' | 'tables' | 'events' | 'resume']?: unknown },
): void {
  for (const option of ['junit', 'html', 'tables', 'events'] as const) {
    const path = options[option];
    const isResumed = option === 'events' && options.resume === true;
    if (typeof path === 'string' && !isResumed) removeOurs(path, KINDS[option]);
  }
}

/** Removes the earlier outputs that a command line names. This happens before parsing, since the line may be refused. A file that is also an input stays. */
export function removeOutputsNamedIn(line: readonly string[]): void {
  if (line.includes('--help') || line.includes('-h')) return;
  const words = line.flatMap((word) => /^(--[\w-]+)=(.*)$/s.exec(word)?.slice(1) ?? word);
  const inputs = words.filter((_, index) => !Object.keys(KINDS).some((option) => words[index - 1] === `--${option}`));
  const resumed = words.filter((_, index) => words.includes('--resume') && words[index - 1] === '--events');
  const isInput = (path: string): boolean =>
    [...inputs, ...resumed].some((word) => normalize(word) === normalize(path));
  for (const [option, kinds] of Object.entries(KINDS))
    for (const path of words.filter((_, index) => words[index - 1] === `--${option}`))
      if (!isInput(path)) removeOurs(path, kinds);
}
