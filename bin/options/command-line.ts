/**
 * The words of a command line. A command or option that has another name today is still known by its old one, which is replaced here before anything
 * else reads the words: both names lead to the same code.
 */
interface Renamed {
  readonly now: readonly string[];
  /** Options of the old command that have another name in the new one. */
  readonly options?: Readonly<Record<string, string>>;
}

const STATES = { '--most-states': '--max-states' };
const TIMEOUT = { '--patience': '--call-timeout' };

const RENAMED: Readonly<Record<string, Renamed>> = {
  merge: { now: ['runs', 'merge'] },
  mutants: { now: ['mutate', '--simulate'], options: STATES },
  mutate: { now: ['mutate'], options: STATES },
  compare: { now: ['compare'], options: STATES },
  verify: { now: ['verify'], options: STATES },
  test: { now: ['test'], options: TIMEOUT },
  doctor: { now: ['doctor'], options: TIMEOUT },
  trace: { now: ['sim', '--trace', '0'], options: { '--run': '--trace' } },
};

export interface CommandLine {
  /** Options of `finality` itself, which stand before the command. */
  readonly before: readonly string[];
  /** The name of the command, and everything after it. */
  readonly command: readonly string[];
}

export function commandLine(words: readonly string[]): CommandLine {
  const at = words.findIndex((word, index) => !word.startsWith('-') && words[index - 1] !== '--ci');
  if (at === -1) return { before: words, command: [] };
  const before = words.slice(0, at);
  const [name = '', ...rest] = words.slice(at);
  if (name === 'help') {
    const { command } = commandLine(rest);
    return { before: command.length === 0 ? [...before, '--help'] : before, command: helpOf(command) };
  }
  const renamed = Object.hasOwn(RENAMED, name) ? RENAMED[name] : undefined;
  if (renamed === undefined) return { before, command: [name, ...rest] };
  return { before, command: [...renamed.now, ...rest.map((word) => inNewWords(word, renamed))] };
}

/** `finality help sim` is `finality sim --help`. */
const helpOf = (command: readonly string[]): readonly string[] => (command.length === 0 ? [] : [...command, '--help']);

/** `--run 7` and `--run=7`. */
function inNewWords(word: string, { options = {} }: Renamed): string {
  const [option = '', ...value] = word.split('=');
  return [Object.hasOwn(options, option) ? options[option] : option, ...value].join('=');
}
