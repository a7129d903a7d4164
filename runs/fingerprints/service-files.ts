/**
 * The files of a command in a system of services. Such a command runs in a folder of its own, and often prepares something before it
 * starts the program, as in `migrate && serve`. Its build is known only if the program that it comes to in the end is a file.
 */
import { isAbsolute, join, resolve } from 'node:path';
import {
  INTERPRETER,
  isFile,
  isOwn,
  isProgramFile,
  isShell,
  programOf,
  type TargetFiles,
  textOf,
  withMentioned,
  withModuleFiles,
  wordsOf,
} from './target-files.ts';

/** Quoted text and escaped characters are matched too, so that an operator inside them is passed over. */
const QUOTED = String.raw`\\.|'[^']*'|"(?:\\.|[^"\\])*"`;
const ONE_COMMAND = new RegExp(`(?:${QUOTED}|(?!&&)[^;\\n])+(?:&&)?`, 'gs');
/** A run changes the file to which it writes its output, so that is no part of the build. */
const OUTPUT = new RegExp(`(${QUOTED})|\\d?>>?&?\\s*(?:${QUOTED}|[^\\s;&|])+`, 'gs');
const ASSIGNMENT = /^\w+=/;
const ALL_ARGUMENTS = /^\$\{?@\}?$/;
/** A shell script may end by starting another one. After so many, the program counts as unknown. */
const MAX_SCRIPTS = 4;

const UNKNOWN: TargetFiles = { files: [], isKnown: false };

/** The words of each command in a list such as `a && b; c`, or in a script. */
function commandsIn(text: string): readonly (readonly string[])[] {
  const withoutComments = text.replaceAll('\\\n', ' ').replace(/^\s*#.*$/gm, '');
  const withoutOutput = withoutComments.replace(OUTPUT, (_, quoted: string | undefined) => quoted ?? '');
  return (withoutOutput.match(ONE_COMMAND) ?? []).map(wordsOf).filter((words) => words.length > 0);
}

const pathIn = (folder: string, word: string): string => (isAbsolute(word) ? word : join(folder, word));

/** `here` is the folder of the effects file, and `cwd` that of the command, from there. */
export function filesOfService(run: string, here: string, cwd = '.'): TargetFiles {
  const filled = (word: string): string => word.replaceAll('{here}', () => resolve(here));
  const commands = commandsIn(run).map((words) => words.map(filled));
  return filesOfList(commands, pathIn(here, filled(cwd)), MAX_SCRIPTS);
}

function filesOfList(commands: readonly (readonly string[])[], start: string, scriptsLeft: number): TargetFiles {
  const files: string[] = [];
  let folder = start;
  let last = UNKNOWN;
  for (const words of commands) {
    const [name, destination = '.'] = words;
    if (name === 'cd') folder = pathIn(folder, destination);
    last = filesOfOne(words, folder, scriptsLeft);
    files.push(...last.files);
  }
  return { files: [...new Set(files)], isKnown: last.isKnown };
}

/** A file is run if it is the command itself, or follows an interpreter. For any other command it may be mere configuration. */
function runsNextFile(wordsBefore: readonly string[]): boolean {
  const command = wordsBefore.filter((word) => !ASSIGNMENT.test(word));
  return command.length === 0 || command.some((word) => INTERPRETER.test(word));
}

function filesOfOne(written: readonly string[], folder: string, scriptsLeft: number): TargetFiles {
  const words = withModuleFiles(written[0] === 'exec' ? written.slice(1) : written, folder);
  const pathOf = (word: string): string => pathIn(folder, word);
  const valuesOfOptions = words.map((word) => word.replace(/^[^=]*=/, ''));
  const named = [...new Set([...words, ...valuesOfOptions])].map(pathOf).filter(isOwn);
  const files = withMentioned(named, folder);

  const program = programOf(words, pathOf);
  if (program === undefined || !isFile(program)) return { files, isKnown: false };
  const wordsBefore = words.slice(
    0,
    words.findIndex((word) => pathOf(word) === program),
  );
  if (!runsNextFile(wordsBefore)) return { files, isKnown: false };
  if (!isShell(program)) return { files, isKnown: true };
  if (scriptsLeft === 0) return { files, isKnown: false };

  const args = written.slice(written.findIndex((word) => pathOf(word) === program) + 1);
  const script = commandsIn(textOf(program)).map((each) =>
    each.flatMap((word) => (ALL_ARGUMENTS.test(word) ? args : [word])),
  );
  const started = filesOfList(script, folder, scriptsLeft - 1);
  /** What else a script names may be its output, so of its own commands only the program files count. */
  const programFiles = started.files.filter(isProgramFile);
  return { files: [...files, ...programFiles], isKnown: started.isKnown };
}
