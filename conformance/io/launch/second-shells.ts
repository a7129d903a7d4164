/**
 * Finds where a command hands text to a second shell, as `ssh host "pay {x}"` does. Values stand in the command as markers (`markers.ts`).
 *
 * Where the second shell and its script are recognized, the script is returned, so that the values in it can be quoted. Any other value
 * that a shell may come to read is *at risk*, and the caller refuses it if it has shell syntax. Three rules below put values at risk.
 *
 * This is a best effort, since any unknown program may run its arguments. Putting more values at risk only refuses more commands, while
 * putting fewer at risk may let a value run. The last rule looks at this machine's PATH, so its result can differ between machines.
 */
import { statSync } from 'node:fs';
import { delimiter, join, normalize } from 'node:path';
import { ASSIGNMENT, type Invocation, invocationOf, neverStartsShell, passesTextOn } from './invocations.ts';
import { markerIndexesIn } from './markers.ts';
import { simpleCommandsOf } from './simple-commands.ts';

export interface SecondShells {
  /** The scripts of the second shells, as those will read them. */
  readonly scripts: readonly string[];
  /** The indexes of the values that a shell may read at an unknown place. */
  readonly atRisk: readonly number[];
}

export function secondShellsIn(script: string): SecondShells {
  const commands = invocationsIn(script);
  const hasComputedScript = anyRunsComputedText(commands);
  const isAllHarmless = commands.every(({ program }) => neverStartsShell(program) || passesTextOn(program));
  const atRisk = commands.flatMap((command) => {
    /** The output of a harmless program may be piped into one that is not. */
    const mayReachShell = !isAllHarmless && (!neverStartsShell(command.program) || command.isPiped);
    return [
      ...(mayReachShell ? valuesInMakeVariables(command) : []),
      ...(hasComputedScript ? valuesPassedOn(command) : []),
      ...(mayReachShell ? valuesInCommandLikeTexts(command) : []),
    ];
  });
  return { scripts: commands.flatMap((command) => command.script ?? []), atRisk };
}

const invocationsIn = (script: string): readonly Invocation[] => simpleCommandsOf(script).map(invocationOf);

const anyRunsComputedText = (commands: readonly Invocation[]): boolean =>
  commands.some(runsComputedText) || runsWrittenFile(commands);

/** True also if only the script of the second shell does so, as in `sh -c 'eval "$1"' sh {x}`. */
const runsComputedText = ({ hasComputedScript, script }: Invocation): boolean =>
  hasComputedScript || (script !== undefined && anyRunsComputedText(invocationsIn(script)));

/** True if a shell runs a file that another of the commands writes, as in `echo NAME={name} > vars; . ./vars`. */
function runsWrittenFile(commands: readonly Invocation[]): boolean {
  const written = commands
    .flatMap(({ program, otherWords, outputs }) => (program === 'tee' ? [...otherWords, ...outputs] : outputs))
    .map((file) => normalize(file));
  return commands.some(({ scriptFile }) => scriptFile !== undefined && written.includes(normalize(scriptFile)));
}

const MAKE = /(^|\/)g?make$/;

/** Rule 1: make pastes its variables into the commands of its recipes, so the value in `make pay ORDER={x}` is at risk. */
function valuesInMakeVariables({ otherWords }: Invocation): readonly number[] {
  const runsMake = otherWords.some((word) => MAKE.test(word));
  return runsMake ? otherWords.filter((word) => ASSIGNMENT.test(word)).flatMap(markerIndexesIn) : [];
}

/**
 * Rule 2: if a shell anywhere in the script runs computed text, every value that can get into a variable, a pipe or a file is at risk,
 * as in `echo pay {x} | sh` and `X={x}; eval "pay $X"`.
 */
function valuesPassedOn(command: Invocation): readonly number[] {
  const { program, otherWords, inputs, isPiped, isSubstituted } = command;
  const passesAllWordsOn = passesTextOn(program) || isPiped || isSubstituted || runsComputedText(command);
  const words = passesAllWordsOn ? otherWords : otherWords.filter((word) => ASSIGNMENT.test(word));
  return [...words, ...inputs].flatMap(markerIndexesIn);
}

/**
 * Rule 3: an unknown program may be a wrapper around a shell, so a value is at risk in an argument or an input that reads like a command.
 * That holds for `./remote "echo {x}"`, and not for `./mail "Dear {x}"`.
 */
function valuesInCommandLikeTexts({ otherWords, inputs }: Invocation): readonly number[] {
  /** The first input counts as following the last word. The other inputs follow no word. */
  return [...otherWords, ...inputs].flatMap((text, position) =>
    valuesInCommandLikeText(text, otherWords[position - 1]),
  );
}

/** After such an option, a text of several words is taken for a command even if its program is unknown here, unless it is SQL. */
const COMMAND_OPTION = /^(?:-[a-z]?c|--(?:command|cmd|run|exec|shell|script))$/;
const SQL = /^\s*(?:select|insert|update|delete|with|create|call)\s/i;
/** A word where a command could begin: first in the text, or after a separator, a quote or `=`. */
const POSSIBLE_PROGRAM = /(?<=^|[\n;&|({"'`=!])\s*(?:\w+=\S*\s+)*([\w$./:~-]+)(?=[\s<>;|])/g;

function valuesInCommandLikeText(text: string, wordBefore = ''): readonly number[] {
  const values = markerIndexesIn(text);
  if (values.length === 0) return [];
  /** The option is the word before, or the part before `=` as in `--cmd=pay {x}`. */
  const followsOption = COMMAND_OPTION.test(wordBefore) || COMMAND_OPTION.test(/^[^=]*(?==)/.exec(text)?.[0] ?? '');
  if (followsOption && /\s/.test(text) && !SQL.test(text)) return values;
  const start = [...text.matchAll(POSSIBLE_PROGRAM)].find(([, word = '']) => namesCommand(word));
  return start === undefined ? [] : markerIndexesIn(text.slice(start.index));
}

/** Commands that are no file on the PATH. */
const BUILTINS = new Set('. cd eval exec exit export set source trap umask command if for while until case'.split(' '));
const VARIABLE_OR_PATH = /^(\$\w|[.~]{0,2}\/\w)/;

function namesCommand(word: string): boolean {
  if (BUILTINS.has(word) || VARIABLE_OR_PATH.test(word)) return true;
  const folders = (process.env.PATH ?? '').split(delimiter);
  return folders.some((folder) => {
    try {
      return statSync(join(folder, word)).isFile();
    } catch {
      return false;
    }
  });
}
