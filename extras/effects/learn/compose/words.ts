/**
 * Converts between the two forms of a command. A container gets a list of words, such as `["node", "main.js"]`, which a Compose file may also write as one
 * string. The `run` of an effects file is one line for the shell. `shellWord` quotes a word if the shell needs that.
 */
import { shellWord } from '../../../../conformance/io/launch/shell.ts';

const WORD = /(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|\S)+/gs;
const QUOTED = /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/gs;

/** Returns the words of a command. Compose splits a string as a shell does, and expands nothing. */
export function commandWordsOf(command: string | readonly unknown[]): readonly string[] {
  if (typeof command !== 'string') return command.map(String);
  const unquoted = (_: string, single?: string, double?: string, escaped?: string): string =>
    single ?? double?.replace(/\\(["\\])/g, '$1') ?? escaped ?? '';
  return (command.replaceAll('\\\n', ' ').match(WORD) ?? []).map((word) => word.replace(QUOTED, unquoted));
}

/** Returns the line for the shell. The harness gives a command to `sh`, so the script of `sh -c SCRIPT` stands for itself. */
export function shellLineOf(words: readonly string[]): string {
  const [program = '', option, script = ''] = words;
  const isScript = words.length === 3 && /^(?:\/bin\/)?a?sh$/.test(program) && option === '-c';
  return isScript ? script.trim() : words.map(shellWord).join(' ');
}
