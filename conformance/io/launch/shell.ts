/** Rewrites a command so that its program replaces the shell. The harness then sees the program's own exit code and signals. */

import { patternAlternatives } from './any-of.ts';
import { mayHaveSeveralCommands } from './several-commands.ts';

export { shellWord } from '../../../model/shell-word.ts';

/** `filled-command.ts` puts assignments such as `finality_value_0='a b'; ` before a command. This begins the names of those variables. */
export const VALUE_VARIABLE_PREFIX = 'finality_value_';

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
export function withExecIfPossible(command: string): string {
  const [values] = VALUE_ASSIGNMENTS.exec(command) ?? [];
  if (values !== undefined) return values + withExecIfPossible(command.slice(values.length));
  if (mayHaveSeveralCommands(command) || STARTS_WITH_BUILTIN.test(command)) return command;
  const [assignment] = SIMPLE_ASSIGNMENT.exec(command) ?? [];
  if (assignment !== undefined) return assignment + withExecIfPossible(command.slice(assignment.length));
  /** The end of any other assignment is not known, so `exec` cannot go behind it. `exec` takes no assignment, but `env` does. */
  return ANY_ASSIGNMENT.test(command) ? `exec env ${command}` : `exec ${command}`;
}

/** The command without the assignments that hold the values of its placeholders. */
export const withoutValueAssignments = (command: string): string => command.replace(VALUE_ASSIGNMENTS, '');

const SINGLE_QUOTED = /'[^']*'/;

/** A piece of what `shellWord` writes: a quoted part, an escaped quote, or a character of a plain word. */
const PIECE_OF_VALUE = patternAlternatives(SINGLE_QUOTED, /\\'/, /[^';\\]/);
/** All the leading assignments of `filled-command.ts`, as in `finality_value_0='a b'; finality_value_1=c; `. They stay before `exec`. */
const VALUE_ASSIGNMENTS = new RegExp(`^(${VALUE_VARIABLE_PREFIX}\\d+=(${PIECE_OF_VALUE})*; )+`);

/** A builtin or a subshell, which `exec` would not find as a program. */
const STARTS_WITH_BUILTIN =
  /^\s*(\(|([:.!]|cd|command|eval|exec|exit|export|set|source|type|ulimit|umask|unset|wait)(\s|>|$))/;

/** The `DB=` at the start of a command. */
const ANY_ASSIGNMENT = /^\s*[a-z_]\w*=/i;

const ESCAPE = /\\./;
/** The `{NAME}` of `${NAME}`. */
const BRACED_NAME = /\{\w+\}/;
/** Inside double quotes, a character that ends nothing and begins no escape, substitution or braces. */
const QUOTED_CHARACTER = /[^"\\({`]/;
/** The same outside quotes, where a blank or a redirection ends the value. */
const UNQUOTED_CHARACTER = /[^\s'"\\({`<>]/;
/** `"a ${B} $C"`, but neither `"$(date)"` nor `"${A:-b}"`. */
const DOUBLE_QUOTED = new RegExp(`"(?:${patternAlternatives(ESCAPE, BRACED_NAME, QUOTED_CHARACTER)})*"`);
const PIECE_OF_SIMPLE_VALUE = patternAlternatives(
  ESCAPE,
  SINGLE_QUOTED,
  DOUBLE_QUOTED,
  BRACED_NAME,
  UNQUOTED_CHARACTER,
);
/**
 * An assignment whose end is certain, and the blanks after it: `DB=~/db ` or `DB="$HOME/a b" `, but not `DB=$(cat url) `. It stays
 * before `exec`, since as an argument of `env` its value would be split at spaces, and a `~` would not be expanded.
 */
const SIMPLE_ASSIGNMENT = new RegExp(`${ANY_ASSIGNMENT.source}(?:${PIECE_OF_SIMPLE_VALUE})*[ \\t]+`, 'i');
