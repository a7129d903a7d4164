/**
 * Where a command hands text to a second shell. If that shell and its script can be told, the values in the script can be quoted for
 * it. Wherever else a shell may come to read a value, the value is at risk, and must have no syntax of the shell.
 *
 * In a command, `\0N\0` marks the place of value N.
 */
import { statSync } from 'node:fs';
import { basename, delimiter, join, normalize } from 'node:path';
import { type SimpleCommand, simpleCommandsOf, type Word } from './simple-commands.ts';

export const MARK = /\0(\d+)\0/g;

export interface SecondShells {
  /** Their scripts as they will read them. */
  readonly scripts: readonly string[];
  /** The numbers of the values that a shell may read in a place that is not known. */
  readonly atRisk: readonly number[];
  /** A shell runs a text that is computed: a variable, the output of a command, its input, or a file that was just written. */
  readonly runsComputedText: boolean;
}

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/));

const SHELL = /^(?:r?ba|da|a|z|m?k|ya|po)?sh$|^\$\{?(?:SHELL|BASH)\b/;
/** These hand what follows `-c` to a shell. */
const TAKES_COMMAND = setOf('su runuser flock script');
/** These build commands from their arguments or their input, in ways of their own. */
const BUILDS_COMMANDS = setOf('watch parallel at batch');
/** It pastes its variables into the commands of its recipes. */
const MAKE = /(^|\/)g?make$/;
const KEYWORDS = setOf('! { } if then elif else fi while until do done esac time');
/** What these are given can turn up in a variable, a file or a pipe. */
const PASSES_TEXT_ON = setOf('echo printf cat tee for case set export local readonly read');
/** Programs that are known to run none of their arguments. Any other may be a wrapper around a shell. */
const ORDINARY =
  setOf(`[ test true false exit cd sleep touch mkdir rm cp mv ls wc grep sed tr cut sort head tail jq curl wget psql
  mysql mariadb sqlite3 redis-cli valkey-cli etcdctl`);
/** Behind an ordinary program these start no shell, as in `redis-cli eval` and `etcdctl watch`. */
const SUBCOMMANDS = setOf('eval script watch');
/** Commands that are no file on the PATH. */
const BUILTINS = setOf('. cd eval exec exit export set source trap umask command if for while until case');
const ASSIGNMENT = /^[a-z_]\w*=/i;
const SSH_OPTION_WITH_VALUE = /^-\w*[BbcDEeFIiJLlmOoPpQRSWw]$/;
/** After such an option, a text of several words is taken for a command even if its program is unknown here. */
const COMMAND_OPTION = /^(?:-[a-z]?c|--(?:command|cmd|run|exec|shell|script))$/;
const SQL = /^\s*(?:select|insert|update|delete|with|create|call)\s/i;
/** A word where a command could begin: first in the text, or after a separator, a quote or `=`. */
const FIRST_WORD = /(?<=^|[\n;&|({"'`=!])\s*(?:\w+=\S*\s+)*([\w$./:~-]+)(?=[\s<>;|])/g;

const valuesIn = (text: string): readonly number[] => [...text.matchAll(MARK)].map(([, turn]) => Number(turn));
const textsOf = (words: readonly Word[]): readonly string[] => words.map(({ text }) => text);

export function secondShellsIn(script: string): SecondShells {
  const commands = simpleCommandsOf(script).map(readCommand);
  const runsComputedText = commands.some((command) => command.runsComputedText) || runsWrittenFile(commands);
  const isAllOrdinary = commands.every(({ program }) => ORDINARY.has(program) || passesTextOn(program));
  const atRisk = commands.flatMap((command) => {
    const { program, others, inputs, isPiped, isSubstituted } = command;
    const isPassedOn = passesTextOn(program) || isPiped || isSubstituted || command.runsComputedText;
    const exposed = isPassedOn ? others : others.filter((text) => ASSIGNMENT.test(text));
    const isOrdinary = isAllOrdinary || (ORDINARY.has(program) && !isPiped);
    const isMake = !isOrdinary && others.some((text) => MAKE.test(text));
    return [
      ...(isMake ? others.filter((text) => ASSIGNMENT.test(text)).flatMap(valuesIn) : []),
      ...(runsComputedText ? [...exposed, ...inputs].flatMap(valuesIn) : []),
      ...(isOrdinary ? [] : [...others, ...inputs].flatMap((text, place) => valuesInCommand(text, others[place - 1]))),
    ];
  });
  return { scripts: commands.flatMap(({ script }) => script ?? []), atRisk, runsComputedText };
}

/** As `echo NAME={name} > vars; . ./vars` does. */
function runsWrittenFile(commands: readonly ReadCommand[]): boolean {
  const written = commands
    .flatMap(({ program, others, outputs }) => (program === 'tee' ? [...others, ...outputs] : outputs))
    .map((file) => normalize(file));
  return commands.some(({ scriptFile }) => scriptFile !== undefined && written.includes(normalize(scriptFile)));
}

/** A command of assignments alone has no program. */
const passesTextOn = (program: string): boolean => program === '' || PASSES_TEXT_ON.has(program);

interface ReadCommand extends Omit<SimpleCommand, 'words'> {
  /** The first word that is a known program, since `timeout` or `docker exec` may stand before it; else the first word. */
  readonly program: string;
  readonly script: string | undefined;
  /** The file that a shell may read its commands from. */
  readonly scriptFile: string | undefined;
  /** The words that are no part of the script. */
  readonly others: readonly string[];
  readonly runsComputedText: boolean;
}

function readCommand({ words, ...command }: SimpleCommand): ReadCommand {
  const names = words.map(({ text }) => (SHELL.test(text) ? text : basename(text)));
  const first = words.findIndex(({ text }) => !KEYWORDS.has(text) && !ASSIGNMENT.test(text));
  const known = placeOfKnownProgram(names, textsOf(words), first);
  /** `flock FILE sh -c SCRIPT` has no `-c` of its own. */
  const inner = names.findIndex((name, place) => place > known && SHELL.test(name));
  const isWrapper = TAKES_COMMAND.has(names[known] ?? '') && inner >= 0 && !names.slice(0, inner).includes('-c');
  const place = first < 0 ? -1 : isWrapper ? inner : Math.max(known, first);
  const program = names[place] ?? '';
  const following = words.slice(place + 1);
  const scriptWords = scriptOf(program, following);
  const script = scriptWords.length === 0 ? undefined : textsOf(scriptWords).join(' ');
  const runsComputedText =
    BUILDS_COMMANDS.has(program) ||
    readsScriptFromInput(program, following, script) ||
    scriptWords.some(({ expands }) => expands) ||
    (script !== undefined && (names.includes('xargs') || runsItsArguments(script)));
  const others = textsOf(words.filter((word) => !scriptWords.includes(word)));
  const readsFile = script === undefined && (SHELL.test(program) || program === '.' || program === 'source');
  const path = words[place]?.text.includes('/') === true ? words[place] : undefined;
  const scriptFile = (readsFile ? shellOperandsOf(following)[0] : path)?.text;
  return { ...command, program, script, scriptFile, others, runsComputedText };
}

/**
 * It is -1 if there is none. Behind a wrapper, a container or a user may have the name of an ordinary program, as in
 * `docker exec mysql sh -c …`, so a shell that follows comes first. After an option, that may be a mere name too, as in
 * `psql -d dash -c …`, and then neither is known.
 */
function placeOfKnownProgram(names: readonly string[], texts: readonly string[], first: number): number {
  const name = names[first] ?? '';
  if (passesTextOn(name) || ORDINARY.has(name) || BUILDS_COMMANDS.has(name) || startsShell(name) || name === 'trap')
    return first;
  const ordinary = names.findIndex((each, place) => place > first && ORDINARY.has(each));
  const isOwnedByOrdinary = (each: string, place: number): boolean =>
    ordinary >= 0 && ordinary < place && (SUBCOMMANDS.has(each) || texts[place]?.includes('://') === true);
  const isShellAt = (each: string, place: number): boolean =>
    place > first && (startsShell(each) || each === 'watch') && !isOwnedByOrdinary(each, place);
  const shell = names.findIndex(isShellAt);
  if (shell < 0) return ordinary;
  const mayBeName = ordinary >= 0 && ordinary < shell && /^--?\w/.test(texts[shell - 1] ?? '');
  return mayBeName ? -1 : shell;
}

const startsShell = (name: string): boolean =>
  SHELL.test(name) || TAKES_COMMAND.has(name) || name === 'eval' || name === 'ssh';

/** As `sh -c 'eval "$1"'` does. */
const runsItsArguments = (script: string): boolean => secondShellsIn(script).runsComputedText;

/** The words that the program joins into the script of a shell. */
function scriptOf(program: string, words: readonly Word[]): readonly Word[] {
  if (program === 'eval') return words;
  if (program === 'trap') return operandsOf(words).slice(0, 1);
  if (program === 'ssh') return operandsOf(operandsOf(words, SSH_OPTION_WITH_VALUE).slice(1), SSH_OPTION_WITH_VALUE);
  const option = words.findIndex(({ text }) => /^(-[a-zA-Z]*c[a-zA-Z]*|--command)$/.test(text));
  if (option < 0) return [];
  if (TAKES_COMMAND.has(program)) return words.slice(option + 1, option + 2);
  const operands = shellOperandsOf(words);
  const isOptionOfShell = SHELL.test(program) && option < words.length - operands.length;
  return isOptionOfShell ? operands.slice(0, 1) : [];
}

const shellOperandsOf = (words: readonly Word[]): readonly Word[] =>
  operandsOf(words, /^([-+][a-zA-Z]*[oO]|--rcfile|--init-file)$/);

/** What follows the options. `hasValue` matches those that take the next word too. */
function operandsOf(words: readonly Word[], hasValue?: RegExp): readonly Word[] {
  const [first, ...rest] = words;
  if (first === undefined || !/^[-+]/.test(first.text)) return words;
  return first.text === '--' ? rest : operandsOf(rest.slice(hasValue?.test(first.text) ? 1 : 0), hasValue);
}

function readsScriptFromInput(program: string, words: readonly Word[], script: string | undefined): boolean {
  const namesInput = words.some(({ text }) => /^\/dev\/(stdin|fd\/)/.test(text));
  if (program === '.' || program === 'source') return namesInput || words.length === 0;
  if (script !== undefined) return false;
  if (program === 'ssh' || program === 'su') return true;
  return SHELL.test(program) && (namesInput || shellOperandsOf(words).length === 0 || words[0]?.text === '-s');
}

/** The values in a text that reads as a command, as `echo "{name}"` does, and `Dear {name}` does not. */
function valuesInCommand(text: string, wordBefore = ''): readonly number[] {
  const values = valuesIn(text);
  if (values.length === 0) return [];
  const followsOption = COMMAND_OPTION.test(wordBefore) || COMMAND_OPTION.test(/^[^=]*(?==)/.exec(text)?.[0] ?? '');
  if (followsOption && /\s/.test(text) && !SQL.test(text)) return values;
  const start = [...text.matchAll(FIRST_WORD)].find(([, word = '']) => isCommand(word));
  return start === undefined ? [] : valuesIn(text.slice(start.index));
}

function isCommand(word: string): boolean {
  if (BUILTINS.has(word) || /^(\$\w|[.~]{0,2}\/\w)/.test(word)) return true;
  const folders = (process.env.PATH ?? '').split(delimiter);
  return folders.some((folder) => {
    try {
      return statSync(join(folder, word)).isFile();
    } catch {
      return false;
    }
  });
}
