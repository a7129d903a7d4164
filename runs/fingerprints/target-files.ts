/**
 * The files that a target consists of, as far as its name tells: those of its command, and the program files that these mention. Where the
 * program itself is not among them (an installed module, a container, a URL), nothing says which build it is, and only `--sources` can.
 */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, extname, isAbsolute, join, normalize, relative, resolve, sep } from 'node:path';
import { namesIn, readBytes } from '../files.ts';

export interface TargetFiles {
  readonly files: readonly string[];
  /** Whether the program that runs is among them, or a part of this package. */
  readonly isKnown: boolean;
}

/** Programs that run another one, and differ from machine to machine. */
export const INTERPRETER =
  /(^|\/)(python|pypy|node|nodejs|java|ruby|perl|php|deno|bun|tsx|sh|bash|dash|zsh|env)[\d.]*$/;
/** Programs that start what no file of this machine shows. */
const STARTS_ELSEWHERE =
  /(^|\/)(docker|podman|nerdctl|kubectl|ssh|make|gradlew?|mvnw?|npm|pnpm|yarn|cargo|go|dotnet|swift|bazel|sbt|mix)$/;
export const INSTALLED = /(^|\/)(node_modules|site-packages|\.?venv)\//;
const DATA =
  /\.(json|jsonl|ndjson|ya?ml|toml|ini|cfg|conf|config|env|properties|xml|txt|md|csv|log|db|sqlite\d?|lock|pid|sock|pem|key|crt)$/i;

/** Before the program: the program is the next word or a module, and no file. */
const NO_FILE = /^(-m|-c|-e|--eval|--module)$/;
const CLASS_PATH = /^(-cp|-classpath|--class-path)$/;
/** Before the program: the next word is loaded or set first. */
const TAKES_A_VALUE = /^(-r|-I|-W|-X|--require|--import|--loader|--experimental-loader|--env-file|--conditions)$/;

/** A word of a shell command, and what the shell takes off it. */
const WORD = /(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|[^\s'"\\;&|()<>])+/gs;
const QUOTED = /\\(.)|'([^']*)'|"((?:\\.|[^"\\])*)"/gs;

const MOST_MENTIONED = 2_000;
const MOST_BYTES = 2 ** 20;

/** `start`: the command that starts a sink behind a URL. */
export function filesOfTarget(target: string, start = ''): TargetFiles {
  const [, kind = '', rest = ''] = /^(\w+):(.*)$/s.exec(target) ?? [];
  switch (kind) {
    case 'builtin':
      return { files: [], isKnown: true };
    case 'module': {
      const files = [rest].filter(isFile);
      return { files: withMentioned(files), isKnown: files.length > 0 };
    }
    case 'hooks': {
      const where = rest.replace(/^(post-only:|reversible:)+/, '');
      return filesOfTarget(/^(stdio|module|https?):/.test(where) ? where : `stdio:${where}`);
    }
    case 'stdio':
      return filesOfCommand(rest);
    default:
      return filesOfCommand(start);
  }
}

/** A file and its program. Its commands name their files from its folder, and the first of them runs the program. */
export function filesOfFile(path: string, commands: readonly string[]): TargetFiles {
  const fromHere = (word: string): string => {
    const there = join(dirname(path), word.replace('{here}/', ''));
    return !isAbsolute(word) && isFile(there) ? there : word;
  };
  const quoted = (command: string) => wordsOf(command).map((word) => JSON.stringify(fromHere(word)));
  const found = commands.map((command) => filesOfCommand(quoted(command).join(' ')));
  return { files: [...new Set([path, ...found.flatMap(({ files }) => files)])], isKnown: found[0]?.isKnown ?? true };
}

/** The words that are a file, also as in `--config=sink.json`, and what they mention. */
export function filesOfCommand(command: string): TargetFiles {
  const words = withModuleFiles(wordsOf(command));
  const named = [...new Set(words.flatMap((word) => [word, word.replace(/^[^=]*=/, '')]))].filter(isOwn);
  const files = withMentioned(named);
  const program = programOf(words);
  /** A shell script starts something else: only if that is found as well, the program is known. */
  const isFound = files.some((file) => !named.includes(file) && !isShell(file));
  const isKnown = program !== undefined && (!isShell(program) || (isFound && !startsElsewhere(textOf(program))));
  return { files, isKnown };
}

/** Python looks for `-m NAME` in the working directory first. If the module is there, its files stand for its name. */
export function withModuleFiles(words: readonly string[], folder = '.'): readonly string[] {
  const isThere = (path: string): boolean => isFile(join(folder, path));
  const at = words.indexOf('-m');
  const [program = '', ...flags] = words.slice(0, at).filter((word) => !/^(?!PYTHONSAFEPATH)\w+=/.test(word));
  const isPlain = /(^|\/)(python|pypy)[\d.]*$/.test(program) && flags.every((flag) => /^-[uBO]+$/.test(flag));
  if (at === -1 || !isPlain) return words;
  const names = (words[at + 1] ?? '').split('.');
  const path = names.join('/');
  const main = isThere(join(path, '__init__.py'))
    ? [join(path, '__main__.py')]
    : [`${path}.py`, join(path, '__main__.py')];
  const file = main.find(isThere);
  if (file === undefined) return words;
  const packages = names.map((_, last) => join(...names.slice(0, last + 1), '__init__.py')).filter(isThere);
  return [...words.slice(0, at), file, ...packages, ...words.slice(at + 2)];
}

/** Whether what a shell script comes to, at its end or by `exec`, is in no file of this machine. */
function startsElsewhere(script: string): boolean {
  const lines = script
    .replaceAll('\\\n', ' ')
    .split('\n')
    .map((line) => line.trim());
  const commands = lines.filter((line) => line !== '' && !line.startsWith('#'));
  return commands
    .filter((line, at) => at === commands.length - 1 || /\bexec\b/.test(line))
    .some((line) => wordsOf(line).some((word) => STARTS_ELSEWHERE.test(word) || NO_FILE.test(word)));
}

export function wordsOf(command: string): readonly string[] {
  return (command.match(WORD) ?? []).map((word) =>
    word.replace(QUOTED, (_, escaped, single, double) => escaped ?? single ?? double.replace(/\\(["\\$`])/g, '$1')),
  );
}

/** The file that runs: the first word that is no option, no setting and no interpreter. `pathOf` says where a word would lie. */
export function programOf(words: readonly string[], pathOf = (word: string): string => word): string | undefined {
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    if (STARTS_ELSEWHERE.test(word) || NO_FILE.test(word) || /[$`]/.test(word.replace(/^\w+=.*/s, '')))
      return undefined;
    if (CLASS_PATH.test(word)) {
      const path = (words[at + 1] ?? '').split(':').map(pathOf);
      return path.every(isFile) ? path[0] : undefined;
    }
    if (TAKES_A_VALUE.test(word)) at++;
    else if (isFolder(pathOf(word))) return undefined;
    else if (isOwn(pathOf(word)) && isProgramFile(pathOf(word))) return pathOf(word);
  }
  return undefined;
}

export const isProgramFile = (path: string): boolean => !DATA.test(path) && !INSTALLED.test(path);

/** An absolute path without an extension is a program of the machine, unless it lies below the working directory. */
export const isOwn = (word: string): boolean =>
  !INTERPRETER.test(word) && isFile(word) && (/\.\w+$/.test(word) || !isAbsolute(word) || isBelow(relative('', word)));

export const isBelow = (path: string): boolean =>
  path !== '' && !isAbsolute(path) && path !== '..' && !path.startsWith(`..${sep}`);

/** Below the working directory they are named from there, as code scanning wants them. */
export function nameOfFile(path: string): string {
  const inside = relative('', path);
  return isBelow(inside) ? inside : path;
}

/** With the program files that these mention in an import, in quotes, or anywhere in a shell script; and so on. They run in `cwd`. */
export function withMentioned(files: readonly string[], cwd = '.'): readonly string[] {
  const all = new Set(files);
  const roots = [...new Set([...files.map(dirname), cwd, join(cwd, 'src'), join(cwd, 'lib')])];
  for (const file of all) {
    if (!isProgramFile(file)) continue;
    for (const other of mentionedIn(file, roots, cwd)) if (all.size < MOST_MENTIONED) all.add(other);
  }
  return [...all];
}

const IMPORT = /^\s*(?:import|from|use|require|include|#include|source|mod)\b.*$/gm;
/** A line of a docstring may begin with any of the words above. */
const PYTHON_IMPORT = /^\s*(?:import|from\s+\S+\s+import)\b(?:\s*\([^)]*\)|.*$)/gm;
/** Languages that name a module from where the program lies, and not from the file that needs it. */
const FROM_ROOTS = /\.(py|rb)$/;
const IN_QUOTES = /'([^'\n]{1,200})'|"([^"\n]{1,200})"|`([^`\n]{1,200})`/g;

/** `roots`: folders in which a program looks for its modules. */
function mentionedIn(file: string, roots: readonly string[], cwd: string): readonly string[] {
  const text = textOf(file);
  const places = isShell(file, text)
    ? [text]
    : [
        ...(text.match(extname(file) === '.py' ? PYTHON_IMPORT : IMPORT) ?? []),
        ...[...text.matchAll(IN_QUOTES)].flatMap(([, a, b, c]) => namesInText(a ?? b ?? c ?? '')),
      ];
  const words = new Set(
    places.flatMap((place) => [...(place.match(/[\w.@/-]+/g) ?? []), ...submodulesIn(place)]).map(fromParents),
  );
  const others = isShell(file, text) ? [cwd] : FROM_ROOTS.test(file) ? roots : [];
  const folders = [...new Set([dirname(file), ...others])];
  const packages = /\.[cm]?[jt]sx?$/.test(file) ? [...words].flatMap((word) => linkedPackage(word, dirname(file))) : [];
  const mentioned = folders.flatMap((folder) => {
    const there = new Set(namesIn(folder).map(stem));
    return [...words]
      .filter((word) => word.startsWith('../') || there.has(stem(word.replace(/^[./]+/, ''))))
      .flatMap((word) => candidates(word, extname(file)).map((name) => join(folder, name)))
      .filter(
        (path) => normalize(path) !== normalize(file) && !INSTALLED.test(path) && !DATA.test(path) && isFile(path),
      );
  });
  return [...packages, ...mentioned];
}

/** A package of the same repository, which a workspace links into `node_modules`: its folder. */
function linkedPackage(word: string, folder: string): readonly string[] {
  const [name] = /^(@[\w.-]+\/)?\w[\w.-]*/.exec(word) ?? [];
  if (name === undefined) return [];
  for (let at = resolve(folder); ; at = dirname(at)) {
    const path = join(at, 'node_modules', name);
    if (isFolder(path)) return INSTALLED.test(realpathSync(path)) ? [] : [relative('', realpathSync(path))];
    if (dirname(at) === at) return [];
  }
}

/** Of a sentence, such as a message or a docstring, only what is written like a file; of a name or a command all words. */
function namesInText(text: string): readonly string[] {
  const words = text.trim().split(/\s+/);
  return words.length === 1 || INTERPRETER.test(words[0] ?? '') ? words : words.filter((word) => /[./]\w/.test(word));
}

/** `from app import core` may mean `app/core.py`. */
function submodulesIn(line: string): readonly string[] {
  const [, from, names = ''] = /^\s*from\s+([\w.]+)\s+import\b(.*)$/s.exec(line) ?? [];
  if (from === undefined) return [];
  return (names.match(/\w+/g) ?? []).map((name) => (/^\.+$/.test(from) ? `${from}${name}` : `${from}.${name}`));
}

/** `..core.money`, as Python writes it, is `../core/money`. */
function fromParents(word: string): string {
  const [, dots, path = ''] = /^\.(\.+)(\w[\w.]*)$/.exec(word) ?? [];
  return dots === undefined ? word : `${'../'.repeat(dots.length)}${path.replaceAll('.', '/')}`;
}

/** `core`, `app.core`, `./core.js` for `core.ts`, and packages. */
function candidates(word: string, extension: string): readonly string[] {
  const asPath = word.startsWith('../') ? word : word.replace(/^\.+(?=\w)/, '').replaceAll('.', '/');
  return [
    ...(extname(word) === '' && extension !== '' && extension !== '.sh' ? [] : [word]),
    `${word}${extension}`,
    `${asPath}${extension}`,
    word.replace(/\.([cm]?)js$/, '.$1ts'),
    join(asPath, `__init__${extension}`),
    join(word, `index${extension}`),
  ];
}

const stem = (path: string): string => /^[^./]*/.exec(path)?.[0] ?? '';

export function isShell(file: string, text = textOf(file)): boolean {
  return /\.(ba|z)?sh$/.test(file) || /^#!.*\b(ba|da|z)?sh\b/.test(text);
}

/** Nothing of a binary file, nor of a very large one. */
export function textOf(file: string): string {
  const bytes = readBytes(file, MOST_BYTES);
  return bytes.ok && !bytes.value.subarray(0, 8_000).includes(0) ? Buffer.from(bytes.value).toString('utf8') : '';
}

export const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();
export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** What this package writes: a report or a policy that lies beside a sink is no part of it. */
const OURS =
  /^\s*(\{\s*"format":\s*"composite-finality\/(policy|baseline|events|decision|report|result)"|(<\?xml[^>]*>\s*)?<testsuites name="composite-finality|\{\s*"reportFormat":\s*"CTRF"|\{\s*"\$schema":\s*"[^"]*sarif)/;

export function isOurs(path: string): boolean {
  if (!/\.(json|ndjson|xml|sarif)$/.test(path)) return false;
  const bytes = readBytes(path, Number.MAX_SAFE_INTEGER);
  return bytes.ok && OURS.test(Buffer.from(bytes.value.subarray(0, 500)).toString('utf8'));
}
