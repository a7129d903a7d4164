/**
 * Compiles with the `tsc` that a project has installed. It compiles the whole project, since the metadata of a decorator depend on the
 * types of other files. That takes seconds, and a module starts anew after every kill, so the output is kept in `node_modules/.cache`.
 */
import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, parse, relative, resolve } from 'node:path';
import { findInAncestorFolders, type Project } from './project.ts';

export interface CompiledFile {
  readonly source: string;
  readonly code: string;
  readonly map: string;
}

/** The compiled files, by the path of their source. */
type Outputs = Readonly<Record<string, CompiledFile>>;

interface Compiled {
  readonly outputs: Outputs;
  /** The stamp (size and time of change) of each file of declarations that tsc has read. It copies from them, for example the values of a `const enum`. */
  readonly declarations: Readonly<Record<string, string>>;
}

const NOTHING: Compiled = { outputs: {}, declarations: {} };

/** These options override the project's. They change which files tsc writes, and not what those mean. Type errors are left to the project's own build. */
const ONLY_CODE = {
  composite: false,
  declaration: false,
  declarationDir: null,
  declarationMap: false,
  emitDeclarationOnly: false,
  incremental: false,
  inlineSourceMap: false,
  inlineSources: true,
  mapRoot: null,
  noCheck: true,
  noEmit: false,
  noEmitOnError: false,
  rewriteRelativeImportExtensions: false,
  sourceMap: true,
  sourceRoot: null,
  tsBuildInfoFile: null,
};

/** The errors TS1000 to TS1199, which are taken for errors of syntax. After those, tsc still writes what it guesses was meant. */
const SYNTAX_ERROR = /^(.+)\(\d+,\d+\): error TS1[01]\d\d: .*/gm;

const LISTED_DECLARATIONS = /^\/.*\.d\.[cm]?ts$/gm;

/** A project has thousands of declarations, which are too many to read at each start. */
function stampOf(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  return `${stats?.size} ${stats?.ctimeMs}`;
}

const textOf = (path: string): string => readFileSync(path, 'utf8').replace(/^\uFEFF/, '');

function outputsIn(folder: string): Outputs {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const maps = names.filter((name) => name.endsWith('.map')).map((name) => join(folder, name));
  return Object.fromEntries(
    maps.map((path) => {
      const { sourcesContent, ...map } = JSON.parse(textOf(path));
      const code = textOf(path.replace(/\.map$/, '')).replace(/^\/\/# sourceMappingURL=.*/m, '');
      return [resolve(dirname(path), map.sources[0]), { source: sourcesContent[0], code, map: JSON.stringify(map) }];
    }),
  );
}

/** Runs tsc on the project. `typescript` is the folder of that package. The result includes `file`, and leaves out each file with a syntax error. */
function compile(file: string, project: Project, typescript: string): Compiled {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'finality-tsc-')));
  try {
    /** For ESNext, tsc leaves decorators to a bundler. */
    const target = /esnext/i.test(project.config.compilerOptions?.target ?? '') && { target: 'ES2022' };
    const compilerOptions = { ...ONLY_CODE, ...target, rootDir: parse(file).root, outDir: join(folder, 'out') };
    const { include, files } = project.config;
    /** The default of `include` would mean the temporary folder. */
    const scope = (include ?? files) === undefined && { include: [dirname(project.path)] };
    const config = { extends: project.path, compilerOptions, files: [file], ...scope };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
    const args = [join(typescript, 'bin', 'tsc'), '--project', folder, '--pretty', 'false', '--listFiles'];
    const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8', maxBuffer: 2 ** 28 });
    const errors = new Map(
      [...stdout.matchAll(SYNTAX_ERROR)].reverse().map(([line, path = '']) => [resolve(path), line]),
    );
    const outputs = Object.fromEntries(Object.entries(outputsIn(folder)).filter(([path]) => !errors.has(path)));
    const stamps = (stdout.match(LISTED_DECLARATIONS) ?? []).map((path) => [path, stampOf(path)]);
    if (file in outputs) return { outputs, declarations: Object.fromEntries(stamps) };
    const why = errors.get(file) ?? `${stdout}${stderr}`.trim().split('\n', 1)[0];
    throw new Error(`the project's TypeScript cannot compile ${relative('', file)}: ${why}`);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function cacheFileOf(project: Project, typescript: string): string {
  const { version } = JSON.parse(textOf(join(typescript, 'package.json')));
  /** The nearest package.json says whether the files are CommonJS. */
  const manifest = findInAncestorFolders('package.json', project.path);
  const key = JSON.stringify([project, version, ONLY_CODE, manifest && textOf(manifest)]);
  const name = hash('sha256', key).slice(0, 16);
  return join(dirname(typescript), '.cache', 'composite-finality', `${name}.json`);
}

/** Returns the cached output, or `NOTHING` once any of its sources or declarations has changed. */
function readCache(cacheFile: string): Compiled {
  try {
    const cached: Compiled = JSON.parse(textOf(cacheFile));
    const isCurrent =
      Object.entries(cached.outputs).every(([path, { source }]) => textOf(path) === source) &&
      Object.entries(cached.declarations).every(([path, stamp]) => stampOf(path) === stamp);
    return isCurrent ? cached : NOTHING;
  } catch {
    return NOTHING;
  }
}

/** Writes the cache by a rename, since another process may read it meanwhile. A folder that cannot be written only costs time. */
function writeCache(cacheFile: string, compiled: Compiled): void {
  const unfinished = `${cacheFile}.${process.pid}`;
  try {
    mkdirSync(dirname(cacheFile), { recursive: true });
    writeFileSync(unfinished, JSON.stringify(compiled));
    renameSync(unfinished, cacheFile);
  } catch {
    if (existsSync(unfinished)) rmSync(unfinished);
  }
}

export class ProjectCompiler {
  private readonly known = new Map<Project, Outputs>();

  /** Undefined if the project has no TypeScript. */
  outputOf(file: string, project: Project): CompiledFile | undefined {
    const known = this.known.get(project)?.[file];
    if (known !== undefined) return known;
    const typescript = findInAncestorFolders(join('node_modules', 'typescript'), project.path);
    if (typescript === undefined) return undefined;
    const cacheFile = cacheFileOf(project, typescript);
    const cached = readCache(cacheFile);
    let { outputs } = cached;
    if (!(file in outputs)) {
      const added = compile(file, project, typescript);
      outputs = { ...outputs, ...added.outputs };
      writeCache(cacheFile, { outputs, declarations: { ...cached.declarations, ...added.declarations } });
    }
    this.known.set(project, outputs);
    return outputs[file];
  }
}
