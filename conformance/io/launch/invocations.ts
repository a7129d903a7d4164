/**
 * Tells which program a simple command really runs, and which of its words become the script of a shell. In
 * `docker exec db sh -c 'pay 5'`, the program is `sh`, the script is `pay 5`, and the five words before it are the other words.
 */
import { basename } from 'node:path';
import type { SimpleCommand, Word } from './simple-commands.ts';

export interface Invocation extends Omit<SimpleCommand, 'words'> {
  /** The known program behind any wrappers such as `timeout`, or else the first word. Empty if the command has only assignments. */
  readonly program: string;
  /** The text that the program hands to a shell. */
  readonly script: string | undefined;
  /** The file that a shell may read its commands from. */
  readonly scriptFile: string | undefined;
  /** The words that are no part of the script. */
  readonly otherWords: readonly string[];
  /** The program runs text that is known only at run time: a variable, the output of a command, or its input. */
  readonly hasComputedScript: boolean;
}

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/));

export const ASSIGNMENT = /^[a-z_]\w*=/i;
const KEYWORDS = setOf('! { } if then elif else fi while until do done esac time');
/** `sh`, `bash`, `zsh` and their relatives, or a variable such as `$SHELL`. */
const SHELL = /^(?:r?ba|da|a|z|m?k|ya|po)?sh$|^\$\{?(?:SHELL|BASH)\b/;
/** These programs hand what follows `-c` to a shell. */
const TAKES_COMMAND = setOf('su runuser flock script');
/** These programs build commands from their arguments or their input, in ways of their own. */
const BUILDS_COMMANDS = setOf('watch parallel at batch');
/** What these commands are given can turn up in a variable, a file or a pipe. */
const PASSES_TEXT_ON = setOf('echo printf cat tee for case set export local readonly read');
/** These programs are known to run none of their arguments in a shell. Any other may be a wrapper around one. */
const HARMLESS =
  setOf(`[ test true false exit cd sleep touch mkdir rm cp mv ls wc grep sed tr cut sort head tail jq curl wget psql
  mysql mariadb sqlite3 redis-cli valkey-cli etcdctl`);
/** After a harmless program these words are its subcommands and start no shell, as in `redis-cli eval` and `etcdctl watch`. */
const SUBCOMMANDS = setOf('eval script watch');

/** `-c`, also among other letters as in `-ec`. */
const SCRIPT_OPTION = /^(-[a-zA-Z]*c[a-zA-Z]*|--command)$/;
const SSH_OPTION_WITH_VALUE = /^-\w*[BbcDEeFIiJLlmOoPpQRSWw]$/;
const SHELL_OPTION_WITH_VALUE = /^([-+][a-zA-Z]*[oO]|--rcfile|--init-file)$/;

/** The position of a word that was not found, as `findIndex` gives it. */
const NONE = -1;

export const neverStartsShell = (program: string): boolean => HARMLESS.has(program);

/** A command without a program has only assignments, which pass their text on in variables. */
export const passesTextOn = (program: string): boolean => program === '' || PASSES_TEXT_ON.has(program);

const startsShell = (name: string): boolean =>
  SHELL.test(name) || TAKES_COMMAND.has(name) || name === 'eval' || name === 'ssh';

const isKnown = (name: string): boolean =>
  passesTextOn(name) || neverStartsShell(name) || BUILDS_COMMANDS.has(name) || startsShell(name) || name === 'trap';

const textsOf = (words: readonly Word[]): readonly string[] => words.map(({ text }) => text);

export function invocationOf({ words, ...command }: SimpleCommand): Invocation {
  /** Each word as the name of a program, so `/bin/sh` is `sh`. */
  const names = words.map(({ text }) => (SHELL.test(text) ? text : basename(text)));
  const position = positionOfProgram(names, textsOf(words));
  const program = names[position] ?? '';
  const args = words.slice(position + 1);
  const scriptWords = scriptWordsOf(program, args);
  const script = scriptWords.length === 0 ? undefined : textsOf(scriptWords).join(' ');
  const hasComputedScript =
    BUILDS_COMMANDS.has(program) ||
    readsScriptFromInput(program, args, script) ||
    scriptWords.some(({ expands }) => expands) ||
    (script !== undefined && names.includes('xargs'));
  const otherWords = textsOf(words.filter((word) => !scriptWords.includes(word)));
  /** `sh FILE` and `. FILE` run a file. A program that is given by its path, as `./FILE`, may be a script too. */
  const readsFile = script === undefined && (SHELL.test(program) || program === '.' || program === 'source');
  const programPath = words[position]?.text.includes('/') === true ? words[position] : undefined;
  const scriptFile = (readsFile ? shellOperandsOf(args)[0] : programPath)?.text;
  return { ...command, program, script, scriptFile, otherWords, hasComputedScript };
}

function positionOfProgram(names: readonly string[], texts: readonly string[]): number {
  const first = texts.findIndex((text) => !KEYWORDS.has(text) && !ASSIGNMENT.test(text));
  if (first === NONE) return NONE;
  const known = isKnown(names[first] ?? '') ? first : positionBehindWrapper(names, texts, first);
  if (known === NONE) return first;
  /** In `flock FILE sh -c SCRIPT`, flock has no `-c` of its own, and only wraps the shell. */
  const innerShell = names.findIndex((name, position) => position > known && SHELL.test(name));
  const onlyWrapsShell =
    TAKES_COMMAND.has(names[known] ?? '') && innerShell !== NONE && !names.slice(0, innerShell).includes('-c');
  return onlyWrapsShell ? innerShell : known;
}

/**
 * Looks for a known program after the unknown one at `wrapper`, which may be `docker` or `sudo`. A shell wins over a harmless program,
 * whose name may be just that of a container or a user.
 *
 * | Command                                 | Program                                                   |
 * | --------------------------------------- | --------------------------------------------------------- |
 * | `docker exec db psql -c …`              | `psql`                                                    |
 * | `docker exec mysql sh -c …`             | `sh`                                                      |
 * | `docker exec db redis-cli eval …`       | `redis-cli`, since `eval` is its argument                 |
 * | `docker exec db psql -d dash -c …`      | `NONE`, since `dash` may be a shell or the option's value |
 */
function positionBehindWrapper(names: readonly string[], texts: readonly string[], wrapper: number): number {
  const harmless = names.findIndex((name, position) => position > wrapper && neverStartsShell(name));
  const followsHarmless = (position: number): boolean => harmless !== NONE && harmless < position;
  const shell = names.findIndex((name, position) => {
    /** Of the programs that build commands, only `watch` is looked for behind a wrapper. */
    const mayStartShell = startsShell(name) || name === 'watch';
    const isUrl = texts[position]?.includes('://') === true;
    const isArgument = followsHarmless(position) && (SUBCOMMANDS.has(name) || isUrl);
    return position > wrapper && mayStartShell && !isArgument;
  });
  if (shell === NONE) return harmless;
  const mayBeOptionValue = followsHarmless(shell) && /^--?\w/.test(texts[shell - 1] ?? '');
  return mayBeOptionValue ? NONE : shell;
}

/** The arguments that the program joins into the script of a shell. */
function scriptWordsOf(program: string, args: readonly Word[]): readonly Word[] {
  if (program === 'eval') return args;
  if (program === 'trap') return operandsOf(args).slice(0, 1);
  if (program === 'ssh') {
    /** ssh takes options both before and after the host. */
    const afterHost = operandsOf(args, SSH_OPTION_WITH_VALUE).slice(1);
    return operandsOf(afterHost, SSH_OPTION_WITH_VALUE);
  }
  const option = args.findIndex(({ text }) => SCRIPT_OPTION.test(text));
  if (option === NONE) return [];
  if (TAKES_COMMAND.has(program)) return args.slice(option + 1, option + 2);
  /** In `sh FILE -c`, the option follows an operand, so it belongs to the file. */
  const operands = shellOperandsOf(args);
  const isOptionOfShell = SHELL.test(program) && option < args.length - operands.length;
  return isOptionOfShell ? operands.slice(0, 1) : [];
}

const shellOperandsOf = (args: readonly Word[]): readonly Word[] => operandsOf(args, SHELL_OPTION_WITH_VALUE);

/** The words that follow the options. `optionWithValue` matches the options that take the next word too. */
function operandsOf(args: readonly Word[], optionWithValue?: RegExp): readonly Word[] {
  const [first, ...rest] = args;
  if (first === undefined || !/^[-+]/.test(first.text)) return args;
  if (first.text === '--') return rest;
  return operandsOf(rest.slice(optionWithValue?.test(first.text) ? 1 : 0), optionWithValue);
}

function readsScriptFromInput(program: string, args: readonly Word[], script: string | undefined): boolean {
  const namesInput = args.some(({ text }) => /^\/dev\/(stdin|fd\/)/.test(text));
  /** In `. <(COMMAND)`, the substitution is read as a command of its own, so no argument is left. */
  if (program === '.' || program === 'source') return namesInput || args.length === 0;
  if (script !== undefined) return false;
  if (program === 'ssh' || program === 'su') return true;
  return SHELL.test(program) && (namesInput || shellOperandsOf(args).length === 0 || args[0]?.text === '-s');
}
