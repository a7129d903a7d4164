/** Commands as a shell reads them. */

export { shellWord } from '../../model/shell-word.ts';

/** Begins the names of the variables that hold the values of a command. They are assigned before it. */
export const VALUE = 'finality_value_';
const ASSIGNED = new RegExp(`^(${VALUE}\\d+=('[^']*'|\\\\'|[^';\\\\])*; )+`);

const ESCAPE = /\\./gs;
const QUOTED = /'[^']*'|"(?:\\.|[^"\\])*"/s;
/** A quote in it opens nothing. */
const COMMENT = /(?<=^|\s)#[^\n]*/;
/** A command inside double quotes has quotes of its own, so from there on it is not known what is quoted. */
const FROM_NESTED_COMMAND = /"(?:\\.|[^"\\])*?(?:\$\(|`).*/s;
/** Its first group is a comment, and its second is the rest whose quoting is unknown. Any other match is quoted text. */
const PART = new RegExp(`${ESCAPE.source}|(${COMMENT.source})|(${FROM_NESTED_COMMAND.source})|${QUOTED.source}`, 'gs');
const REDIRECTION = /\d*[<>]&[\d-]|&>>?/g;
/** A beginning that `exec` would not find as a program. */
const OF_THE_SHELL =
  /^\s*(\(|([:.!]|cd|command|eval|exec|exit|export|set|source|type|ulimit|umask|unset|wait)(\s|>|$))/;
/** One without a command in its value. As a word after `env`, it would be split at spaces, and keep its `~`. */
const SETTING = /^\s*[a-z_]\w*=(?:\\.|'[^']*'|"(?:\\.|\{\w+\}|[^"\\({`])*"|\{\w+\}|[^\s'"\\({`<>])*[ \t]+/i;

/**
 * `exec` would drop all commands after the first, so a separator counts unless it is known to be quoted.
 * Two forms can still hide one: quotes that are nested in `"${…}"`, and an escaped apostrophe in bash's `$'…'`.
 */
function mayHaveSeveralCommands(command: string): boolean {
  const unquoted = command
    .trim()
    .replace(PART, (_, comment?: string, unknown?: string) => comment ?? unknown?.replace(ESCAPE, '') ?? '');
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
