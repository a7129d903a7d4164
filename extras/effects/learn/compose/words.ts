/** Commands as lists of words, which is how a container gets them. */
import { shellWord } from '../../../../conformance/io/launch/shell.ts';

const WORD = /(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|\S)+/gs;
const QUOTED = /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/gs;

/** Compose splits a string as a shell does, and expands nothing. */
export function wordsOf(command: string | readonly unknown[]): readonly string[] {
  if (typeof command !== 'string') return command.map(String);
  const unquoted = (_: string, single?: string, double?: string, escaped?: string): string =>
    single ?? double?.replace(/\\(["\\])/g, '$1') ?? escaped ?? '';
  return (command.replaceAll('\\\n', ' ').match(WORD) ?? []).map((word) => word.replace(QUOTED, unquoted));
}

/** The harness gives a command to `sh`, so the script of `sh -c SCRIPT` stands for itself. */
export function lineOf(words: readonly string[]): string {
  const [program = '', option, script = ''] = words;
  const isScript = words.length === 3 && /^(?:\/bin\/)?a?sh$/.test(program) && option === '-c';
  return isScript ? script.trim() : words.map(shellWord).join(' ');
}
