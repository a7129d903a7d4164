/**
 * Tells whether a shell command may consist of several commands. The text that is certainly quoted is removed, and any separator in
 * the remainder counts. In doubt the result is true, which only costs an `exec`. A wrong false would drop all commands after the first.
 *
 * | Command             | Remainder           | Result |
 * | ------------------- | ------------------- | ------ |
 * | `run 'a;b' "c;$D"`  | `run`               | false  |
 * | `run 2>&1`          | `run`               | false  |
 * | `run a; run b`      | `run a; run b`      | true   |
 * | `run "$(date) a;b"` | `run "$(date) a;b"` | true   |
 */

import { patternAlternatives } from './any-of.ts';

const SEPARATOR = /[;&|\n]/;
/**
 * `2>&1` and `&>FILE`, whose `&` does not count. dash, unlike bash, reads the latter as `&` and `>FILE`. The program then runs in the
 * background, with or without `exec`.
 */
const REDIRECTION = /\d*[<>]&[\d-]|&>>?/g;

const ESCAPE = /\\./s;
const SINGLE_QUOTED = /'[^']*'/;
const COMMENT = /(?<!\w)#[^\n]*/;

/** A variable whose closing brace is certain: `${PORT:-80}`, or the `${v+"$v"}` that stands for a value. Not `${A:-"b"}`. */
const FLAT_VARIABLE = /\$\{(?:[^}'"`\\$]*|\w+\+"\$\w+")\}/;
/** The `$` of `$HOME`, but not that of `$(` or `${`. */
const BARE_DOLLAR = /\$(?![({])/;
const LITERAL_CHARACTER = /[^"\\$`]/;
/** A string whose closing quote is certain, as in `"port ${PORT:-80}"`. Not `"$(date)"`, since a substitution may hold further quotes. */
const FLAT_DOUBLE_QUOTED = new RegExp(
  `"(?:${patternAlternatives(ESCAPE, FLAT_VARIABLE, BARE_DOLLAR, LITERAL_CHARACTER)})*"`,
  's',
);

/** All the text from any other double quote, from bash's `$'` or from a comment on. It is not known which parts of it are quoted. */
const UNCERTAIN_TAIL = new RegExp(`(?:${patternAlternatives(/"/, /\$'/, COMMENT)}).*`, 's');

/** Matches a piece that is certainly quoted, or the uncertain tail, which is then group 1. */
const QUOTED_OR_TAIL = new RegExp(
  `${patternAlternatives(ESCAPE, SINGLE_QUOTED, FLAT_DOUBLE_QUOTED)}|(${UNCERTAIN_TAIL.source})`,
  'gs',
);
/** Matches an escape, or a comment, which is then group 1. A backslash in a comment escapes nothing. */
const ESCAPE_OR_COMMENT = new RegExp(`${ESCAPE.source}|(${COMMENT.source})`, 'gs');

export function mayHaveSeveralCommands(command: string): boolean {
  const withoutEscapes = (text: string): string => text.replace(ESCAPE_OR_COMMENT, '$1');
  const remainder = command.trim().replace(QUOTED_OR_TAIL, (_, tail: string = '') => withoutEscapes(tail));
  return SEPARATOR.test(remainder.replace(REDIRECTION, ''));
}
