/** Rewrites a command so that its program replaces the shell. The harness then sees the program's own exit code and signals. */

export { shellWord } from '../../../model/shell-word.ts';

/** `filled-command.ts` puts assignments such as `finality_value_0='a b'; ` before a command. This begins the names of those variables. */
export const VALUE_PREFIX = 'finality_value_';

/**
 * Adds `exec` where that does not change what the command does.
 *
 * | Command                         | Result                                              |
 * | ------------------------------- | --------------------------------------------------- |
 * | `python3 sink.py`               | `exec python3 sink.py`                              |
 * | `DB=postgres python3 sink.py`   | `DB=postgres exec python3 sink.py`                  |
 * | `DB=$(cat url) python3 sink.py` | `exec env DB=$(cat url) python3 sink.py`            |
 * | `cd service && python3 sink.py` | unchanged, since several commands need their shell  |
 */
export function asOneProcess(command: string): string {
  const [values] = VALUE_ASSIGNMENTS.exec(command) ?? [];
  if (values !== undefined) return values + asOneProcess(command.slice(values.length));
  if (mayHaveSeveralCommands(command) || STARTS_WITH_BUILTIN.test(command)) return command;
  const [assignment] = SIMPLE_ASSIGNMENT.exec(command) ?? [];
  if (assignment !== undefined) return assignment + asOneProcess(command.slice(assignment.length));
  /** The end of any other assignment is not known, so `exec` cannot go behind it. `exec` takes no assignment, but `env` does. */
  return ANY_ASSIGNMENT.test(command) ? `exec env ${command}` : `exec ${command}`;
}

const VALUE_ASSIGNMENTS = new RegExp(`^(${VALUE_PREFIX}\\d+=('[^']*'|\\\\'|[^';\\\\])*; )+`);
/** A builtin or a subshell, which `exec` would not find as a program. */
const STARTS_WITH_BUILTIN =
  /^\s*(\(|([:.!]|cd|command|eval|exec|exit|export|set|source|type|ulimit|umask|unset|wait)(\s|>|$))/;

const ANY_ASSIGNMENT = /^\s*[a-z_]\w*=/i;
/** The `{NAME}` of `${NAME}`. The patterns below exclude every other brace, and the parentheses and backticks of a substitution. */
const BRACED_NAME = /\{\w+\}/;
const SIMPLE_DOUBLE_QUOTED = new RegExp(`"(?:\\\\.|${BRACED_NAME.source}|[^"\\\\({\`])*"`);
const SIMPLE_CHARACTER = /[^\s'"\\({`<>]/;
/**
 * An assignment with no command in its value, and the blanks after it. It stays before `exec`, since as an argument of `env` its value
 * would be split at spaces, and a `~` would not be expanded.
 */
const SIMPLE_ASSIGNMENT = new RegExp(
  `${ANY_ASSIGNMENT.source}(?:\\\\.|'[^']*'|${SIMPLE_DOUBLE_QUOTED.source}|${BRACED_NAME.source}|${SIMPLE_CHARACTER.source})*[ \\t]+`,
  'i',
);

/** `exec` would drop all commands after the first, so a separator counts unless it is known to be quoted. */
function mayHaveSeveralCommands(command: string): boolean {
  const withoutEscapes = (text: string): string => text.replace(ESCAPE_OR_COMMENT, '$1');
  /** Text that is known to be quoted is removed, and the unknown rest is kept. */
  const unquoted = command.trim().replace(QUOTED_OR_UNKNOWN, (_, unknown: string = '') => withoutEscapes(unknown));
  return /[;&|\n]/.test(unquoted.replace(REDIRECTION, ''));
}

const ESCAPE = /\\./s;
const SINGLE_QUOTED = /'[^']*'/;
/** `${PORT:-80}`, with no quoting inside, or the `${x+"$x"}` that stands for a value. */
const PLAIN_VARIABLE = /\$\{(?:[^}'"`\\$]*|\w+\+"\$\w+")\}/;
/** A string in double quotes that holds only text and plain variables, so that its end is certain. */
const PLAIN_DOUBLE_QUOTED = new RegExp(`"(?:${ESCAPE.source}|${PLAIN_VARIABLE.source}|\\$(?![({])|[^"\\\\$\`])*"`, 's');
const COMMENT = /(?<!\w)#[^\n]*/;
/** From any other double quote, from bash's `$'` and from a comment on, it is not known what is quoted. */
const UNKNOWN_REST = new RegExp(`(?:"|\\$'|${COMMENT.source}).*`, 's');
const QUOTED_OR_UNKNOWN = new RegExp(
  `${ESCAPE.source}|${SINGLE_QUOTED.source}|${PLAIN_DOUBLE_QUOTED.source}|(${UNKNOWN_REST.source})`,
  'gs',
);
/** A backslash in a comment escapes nothing. */
const ESCAPE_OR_COMMENT = new RegExp(`${ESCAPE.source}|(${COMMENT.source})`, 'gs');
/** The `&` in `2>&1` and `&>FILE` separates no commands. */
const REDIRECTION = /\d*[<>]&[\d-]|&>>?/g;
