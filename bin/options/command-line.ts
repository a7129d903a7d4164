/**
 * Splits a command line into the options of `finality` itself and the command, before commander parses it. `program.ts` needs the command's name early, to
 * load only that command. `--ci` is the only option before the command that takes a value.
 */
export interface CommandLine {
  /** Options of `finality` itself, which stand before the command. */
  readonly before: readonly string[];
  /** The name of the command, and everything after it. */
  readonly command: readonly string[];
}

export function splitCommandLine(words: readonly string[]): CommandLine {
  const at = words.findIndex((word, index) => !word.startsWith('-') && words[index - 1] !== '--ci');
  if (at === -1) return { before: words, command: [] };
  const before = words.slice(0, at);
  const [name = '', ...rest] = words.slice(at);
  if (name === 'help') {
    const { command } = splitCommandLine(rest);
    return { before: command.length === 0 ? [...before, '--help'] : before, command: helpOf(command) };
  }
  return { before, command: [name, ...rest] };
}

/** `finality help sim` is `finality sim --help`. */
const helpOf = (command: readonly string[]): readonly string[] => (command.length === 0 ? [] : [...command, '--help']);
