/**
 * The files that a target names. What they import or start is not looked for, since a record also has the state of the repository.
 *
 * A target is `stdio:COMMAND`, `module:FILE`, a URL, or one of those after `hooks:`. In a command, `{here}` stands for the folder of the file that has the
 * command.
 */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { readBytes } from '../files.ts';
import { isTracked } from './repository.ts';

export interface TargetFiles {
  readonly files: readonly string[];
  /** The files that are code, and not data. A URL, an image and an installed command have none. */
  readonly program: readonly string[];
}

/** Programs that run another one, and differ from machine to machine. */
const INTERPRETER = /(^|\/)(python|pypy|node|nodejs|java|ruby|perl|php|deno|bun|tsx|sh|bash|dash|zsh|env)[\d.]*$/;
/** Programs that start what no file of this machine shows. */
const STARTS_ELSEWHERE = /(^|\/)(docker|podman|nerdctl|kubectl|ssh)$/;
export const INSTALLED_PACKAGE_PATH = /(^|\/)(node_modules|site-packages|\.?venv)\//;
const DATA =
  /\.(json|jsonl|ndjson|ya?ml|toml|ini|cfg|conf|config|env|properties|xml|txt|md|csv|log|db|sqlite\d?|lock|pid|sock|pem|key|crt)$/i;

/** A word of a shell command, and what the shell takes off it. */
const WORD = /(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|[^\s'"\\;&|()<>])+/gs;
const QUOTED = /\\(.)|'([^']*)'|"((?:\\.|[^"\\])*)"/gs;
/** A run changes the file to which it writes. Quoted text is matched too, so that a `>` in it is passed over. */
const REDIRECTION = new RegExp(`(${WORD.source})|>+&?\\s*${WORD.source}`, 'gs');

const SHELL = /(^|\/)(ba|da|a|k|z)?sh$/;
const PRINTS_FOLDER = /\$\(pwd( -[LP])?\)|`pwd`/g;
/** `$NAME`, `${NAME}` and `${NAME:-fallback}`. */
const VARIABLE = /\$(?:(\w+)|\{(\w+)(?::?-([^}]*))?\})/g;
const STATE = /\.(jsonl|ndjson|log|db|sqlite\d?|lock|pid)$/i;

const MOST_BYTES = 2 ** 20;

/** `start`: the command that starts a sink behind a URL. */
export function filesOfTarget(target: string, start = ''): TargetFiles {
  const [, kind = '', rest = ''] = /^(\w+):(.*)$/s.exec(target) ?? [];
  if (kind === 'module') return { files: [rest].filter(isFile), program: [rest].filter(isFile) };
  if (kind !== 'hooks') return filesOfCommand(kind === 'stdio' ? rest : start);
  // These prefixes name the kind of the hooks, and are no part of the command.
  const where = rest.replace(/^(post-only:|reversible:)+/, '');
  return filesOfTarget(/^(stdio|module|https?):/.test(where) ? where : `stdio:${where}`);
}

/** A file and its commands, of which the first runs the program. */
export function fileWithFilesOfCommands(path: string, commands: readonly string[]): TargetFiles {
  const named = commands.map((command) => filesOfCommand(command, dirname(path)));
  return { files: [path, ...named.flatMap(({ files }) => files)], program: named[0]?.program ?? [] };
}

/** The words that are a file, also as in `--config=sink.json` and `-m app.sink`. The command runs in `cwd`, seen from `here`. */
export function filesOfCommand(command: string, here = '.', cwd = '.'): TargetFiles {
  const words = wordsWithPaths(command, here, pathIn(here, cwd, here), new Map());
  const files = [...new Set(words.flatMap(({ paths }) => paths))].filter(isOwn);
  const isElsewhere = words.some(({ word }) => STARTS_ELSEWHERE.test(word));
  return {
    files,
    program: isElsewhere ? [] : files.filter((path) => !DATA.test(path) && !INSTALLED_PACKAGE_PATH.test(path)),
  };
}

function pathIn(folder: string, word: string, here: string): string {
  const filled = word.replaceAll('{here}', () => resolve(here));
  return isAbsolute(filled) || folder === '.' ? filled : join(folder, filled);
}

interface Word {
  readonly word: string;
  /** What the word may stand for. */
  readonly paths: readonly string[];
}

/** Reads a command as its shell will: it follows `cd`, fills in variables, and enters the argument of `sh -c`. It opens no script. */
function wordsWithPaths(command: string, here: string, start: string, assigned: Map<string, string>): readonly Word[] {
  const written = shellWordsOf(command.replace(PRINTS_FOLDER, () => `\${PWD}`).replace(REDIRECTION, '$1'));
  let folder = start;
  const variableNamed = (name: string): string | undefined =>
    name === 'PWD' ? resolve(folder) : (assigned.get(name) ?? process.env[name]);
  return written.flatMap((text, at): readonly Word[] => {
    const previous = written[at - 1] ?? '';
    const isScript = /^-[a-z]*c[a-z]*$/.test(previous) && written.slice(0, at).some((each) => SHELL.test(each));
    const inner = isScript ? wordsWithPaths(text, here, folder, assigned).map(withoutState) : [];
    const word = text
      .replace(/^~(?=\/)/, '$HOME')
      .replace(VARIABLE, (all, bare, braced, fallback) => variableNamed(bare ?? braced) || (fallback ?? all));
    const [, variable, value = ''] = /^(\w+)=(.*)$/s.exec(word) ?? [];
    if (variable !== undefined && !isScript) assigned.set(variable, value);
    if (previous === 'cd') folder = pathIn(folder, word, here);
    const modules = previous === '-m' ? ['.py', '/__main__.py'].map((end) => word.replaceAll('.', '/') + end) : [];
    const classPath = /^(-cp|--?class-?path)$/.test(previous) ? word.split(':') : [];
    const paths = [word, word.replace(/^[^=]*=/, ''), ...modules, ...classPath].map((name) =>
      pathIn(folder, name, here),
    );
    return [word === text ? { word, paths } : withoutState({ word, paths }), ...inner];
  });
}

/** A named file must not change during the run. So a variable or `sh -c` is how a command mentions a file that the program writes. */
const withoutState = ({ word, paths }: Word): Word => ({ word, paths: paths.filter((path) => !mayBeState(path)) });

/** The name of a data file does not tell settings from state, but git tracks only the settings. */
const mayBeState = (path: string): boolean =>
  STATE.test(path) || (DATA.test(path) && isFile(path) && !isTracked(dirname(path), basename(path)));

export function shellWordsOf(command: string): readonly string[] {
  return (command.match(WORD) ?? []).map((word) =>
    word.replace(QUOTED, (_, escaped, single, double) => escaped ?? single ?? double.replace(/\\(["\\$`])/g, '$1')),
  );
}

/** Whether a path is a file of the user's project. An absolute path without an extension is an installed program, unless it lies below the working folder. */
const isOwn = (word: string): boolean =>
  !INTERPRETER.test(word) &&
  isFile(word) &&
  (/\.\w+$/.test(word) || !isAbsolute(word) || isRelativePathInside(relative('', word)));

export const isRelativePathInside = (path: string): boolean =>
  path !== '' && !isAbsolute(path) && path !== '..' && !path.startsWith(`..${sep}`);

/** Returns the path from the working folder if the file lies below it, as code scanning needs. Any other path stays as it is. */
export function pathForRecord(path: string): string {
  const inside = relative('', path);
  return isRelativePathInside(inside) ? inside : path;
}

/** Returns a file's text, or an empty string if the file is binary or very large. */
export function textOf(file: string): string {
  const bytes = readBytes(file, MOST_BYTES);
  return bytes.ok && !bytes.value.subarray(0, 8_000).includes(0) ? Buffer.from(bytes.value).toString('utf8') : '';
}

export const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();
export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();
