/**
 * A run that is refused, is killed or cannot write must not leave the green report of the run before it. So each run begins by
 * removing the JUnit report, the page and the tables that it is asked to write. Any file that we have not written stays.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { fileBehind, systemReason } from './files.ts';
import { badInput } from './input-error.ts';

export const OUR_JUNIT = /^(<\?xml[^>]*>\s*)?<testsuites name="composite-finality/;
export const OUR_PAGE = /^<!doctype html>.*<script type="application\/json" id="data">\{"timelines":/s;
export const OUR_TABLES = /^\{\s*"format":\s*"composite-finality\/tables"/;

/** By option: the kinds of file that it writes. `output` is that of `finality report`. */
const KINDS = {
  junit: [OUR_JUNIT],
  html: [OUR_PAGE],
  tables: [OUR_TABLES],
  output: [OUR_JUNIT, OUR_PAGE],
} as const;

/** The file behind `path`, if it is of one of these kinds. A file that cannot be read is not known to be ours. */
function ourFileAt(path: string, kinds: readonly RegExp[]): string | undefined {
  try {
    const file = fileBehind(path);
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
      `${path} has the result of an earlier run, and cannot be removed: ${systemReason(error)}`,
      'Remove it, or name another file.',
    );
  }
}

/** For the options of a function of the library. */
export function removeEarlierOutputs(options: { readonly [Option in 'junit' | 'html' | 'tables']?: unknown }): void {
  for (const option of ['junit', 'html', 'tables'] as const) {
    const path = options[option];
    if (typeof path === 'string') removeOurs(path, KINDS[option]);
  }
}

/** For a command line, which is not parsed yet, since it may be refused. */
export function removeOutputsNamedIn(words: readonly string[]): void {
  if (words.includes('--help') || words.includes('-h')) return;
  for (const [option, kinds] of Object.entries(KINDS))
    for (const [index, word] of words.entries()) {
      if (word === `--${option}`) removeOurs(words[index + 1] ?? '', kinds);
      else if (word.startsWith(`--${option}=`)) removeOurs(word.slice(`--${option}=`.length), kinds);
    }
}
