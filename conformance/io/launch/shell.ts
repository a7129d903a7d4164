/** Commands as a shell reads them. */

export { shellWord } from '../../../model/shell-word.ts';

/** Begins the names of the variables that hold the values of a command. They are assigned before it. */
export const VALUE = 'finality_value_';
const ASSIGNED = new RegExp(`^(${VALUE}\\d+=('[^']*'|\\\\'|[^';\\\\])*; )+`);

const ESCAPE = /\\./s;
const SINGLE_QUOTED = /'[^']*'/;
/** `${PORT:-80}`, with no quoting inside, or the `${x+"$x"}` that stands for a value. */
const PLAIN_VARIABLE = /\$\{(?:[^}'"`\\$]*|\w+\+"\$\w+")\}/;
/** It holds only text and plain variables, so nothing in it has quotes of its own. */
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
const REDIRECTION = /\d*[<>]&[\d-]|&>>?/g;
/** A beginning that `exec` would not find as a program. */
const OF_THE_SHELL =
  /^\s*(\(|([:.!]|cd|command|eval|exec|exit|export|set|source|type|ulimit|umask|unset|wait)(\s|>|$))/;
/** One without a command in its value. As a word after `env`, it would be split at spaces, and keep its `~`. */
const SETTING = /^\s*[a-z_]\w*=(?:\\.|'[^']*'|"(?:\\.|\{\w+\}|[^"\\({`])*"|\{\w+\}|[^\s'"\\({`<>])*[ \t]+/i;

/** `exec` would drop all commands after the first, so a separator counts unless it is known to be quoted. */
function mayHaveSeveralCommands(command: string): boolean {
  const withoutEscapes = (text: string): string => text.replace(ESCAPE_OR_COMMENT, '$1');
  const unquoted = command.trim().replace(QUOTED_OR_UNKNOWN, (_, unknown: string = '') => withoutEscapes(unknown));
  return /[;&|\n]/.test(unquoted.replace(REDIRECTION, ''));
}

/**
 * The program takes the place of the shell, so that its exit code and its signals are seen. A setting before it
 * (`DB=postgres python3 sink.py`) is no program; several commands (`cd service && python3 sink.py`) need the shell to
 * the end.
 */
export function asOneProcess(command: string): string {
  const [values] = ASSIGNED.exec(command) ?? [];
  if (values !== undefined) return values + asOneProcess(command.slice(values.length));
  if (mayHaveSeveralCommands(command) || OF_THE_SHELL.test(command)) return command;
  const [setting] = SETTING.exec(command) ?? [];
  if (setting !== undefined) return setting + asOneProcess(command.slice(setting.length));
  return /^\s*[a-z_]\w*=/i.test(command) ? `exec env ${command}` : `exec ${command}`;
}
