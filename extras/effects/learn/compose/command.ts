/**
 * Translates the command of a container into one that runs directly on the user's machine, for `services.ts` and `jobs.ts`. For example, `node /app/main.js`
 * with `COPY . /app` becomes `node ./main.js` in the folder of the build. Paths in variables are translated too, and whatever is uncertain gets a line under
 * `guessed`.
 */
import { posix, relative, resolve } from 'node:path';
import type { Container } from './container.ts';
import { hostPathOf, type Mount } from './mounts.ts';
import type { Project, Variables } from './project.ts';
import { shellLineOf } from './words.ts';

export interface Command {
  /** The shell command. It is undefined if none is known. */
  readonly run: string | undefined;
  /** The folder in which the command runs, as an absolute path. */
  readonly cwd: string;
  readonly env: Variables;
}

/** This matches a word of a command or of a script that may be a path. */
const PATH = /(?<=^|[\s='"])[\w./@+-]+(?=$|[\s;'"&|)])/g;
const OF_EVERY_MACHINE = /^\/(?:bin|usr\/bin|dev|tmp)(?:\/|$)/;
/** These programs only pass signals on to the command after them. */
const INIT = /(?:^|\/)(?:tini|dumb-init)$/;
/** These variables describe the image's own system, so they are left out. */
const OF_THE_IMAGE = ['PATH', 'HOME', 'JAVA_HOME', 'VIRTUAL_ENV', 'GOPATH', 'LD_LIBRARY_PATH'];

export function commandOf(container: Container, project: Project): Command {
  const { name, context, workdir, mounts, written, sort } = container;
  const { files, folder, guess } = project;
  const ofWorkdir = hostPathOf(workdir, mounts, files);
  const cwd = ofWorkdir !== undefined && files.names(ofWorkdir) !== undefined ? ofWorkdir : (context ?? folder);
  const fromCwd = (path: string) => relative(cwd, path).replace(/^(?!\.\.?\/|\.\.$)(?=.)/, './') || '.';

  const isMoved = ({ inContainer, onHost }: Mount) =>
    inContainer.startsWith(posix.join(workdir, '/')) &&
    files.names(onHost) !== undefined &&
    resolve(cwd, posix.relative(workdir, inContainer)) !== onHost;
  for (const { inContainer, onHost } of mounts.filter(isMoved))
    guess(
      `${name}: its container has ${fromCwd(onHost)} at ${posix.relative(workdir, inContainer)}. If the service needs it there, link it, or run it in a copy.`,
    );

  const onHost = (path: string): string => {
    const found = hostPathOf(posix.resolve(workdir, path), mounts, files);
    const isThere = found !== undefined && files.exists(found);
    const isAbsolute = path.startsWith('/') && !OF_EVERY_MACHINE.test(path);
    const isFileName = /^\.\/|\.(?:jar|dll|[cm]?js|py|sh)$/.test(path);
    if (isThere) return isAbsolute || resolve(cwd, path) !== found ? fromCwd(found) : path;
    if (isAbsolute || (isFileName && !files.exists(resolve(cwd, path))))
      guess(`${name}: its command has ${path}, which was not found in the project. Build it, or correct the path.`);
    return isAbsolute && found !== undefined ? fromCwd(found) : path;
  };

  const [program, ...rest] = withoutInit(container.words);
  /** Without a build, `command` may be only the arguments of an entrypoint that is not known. */
  const isWhole = context !== undefined || sort === 'runtime' || written.entrypoint != null;
  const env = variablesOf(container, project, fromCwd);
  if (program === undefined || program === '' || program.startsWith('-') || !isWhole)
    return { run: undefined, cwd, env };
  const installed = hostPathOf(posix.resolve('/usr/local/bin', program), mounts, files);
  const start = installed !== undefined && files.exists(installed) ? fromCwd(installed) : program.replace(PATH, onHost);
  return { run: shellLineOf([start, ...rest.map((word) => word.replace(PATH, onHost))]) || undefined, cwd, env };
}

function withoutInit(words: readonly string[]): readonly string[] {
  if (!INIT.test(words[0] ?? '')) return words;
  return words.slice(words.findIndex((word, index) => index > 0 && !word.startsWith('-')));
}

function variablesOf(
  { name, env, mounts }: Container,
  { files, guess }: Project,
  fromCwd: (path: string) => string,
): Variables {
  const kept = Object.entries(env).flatMap(([variable, value]): (readonly [string, string])[] => {
    if (OF_THE_IMAGE.includes(variable)) {
      guess(`${name}: ${variable} describes the image, and was left out. Set your own if the service needs it.`);
      return [];
    }
    if (!/^[A-Za-z_]\w*$/.test(variable)) {
      guess(`${name}: "env" does not allow the name "${variable}". Set it in the command, with: env NAME=VALUE …`);
      return [];
    }
    const isPath = /^\/./.test(value) && /PATH|DIR|FILE|HOME|ROOT|CONFIG/i.test(variable);
    const found = isPath ? hostPathOf(value, mounts, files) : undefined;
    if (isPath && found === undefined)
      guess(`${name}: ${variable} may be a path in the container. If the service writes there, use {dir}.`);
    return [[variable, found === undefined ? value : fromCwd(found)]];
  });
  return Object.fromEntries(kept);
}
