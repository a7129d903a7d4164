/** The sources of the repository, and what they import: what the tidy test looks at. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { fileURLToPath } from 'node:url';
import { OUTSIDE_THE_RULES } from './arrows.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));

export interface Source {
  readonly path: string;
  readonly text: string;
}

/** One `import`, `export … from` or dynamic `import()`. */
interface Import {
  readonly from: string;
  readonly typeOnly: boolean;
}

/** Each line of `.gitignore` is a name, in which `*` stands for any text. */
const IGNORED = ['.git', ...readFileSync(join(ROOT, '.gitignore'), 'utf8').split('\n').filter(Boolean)].map(
  (line) => new RegExp(`^${line.replace(/\/$/, '').replaceAll('.', '\\.').replaceAll('*', '.*')}$`),
);

/** The quick tests may not need git, so this walks the folders. */
function filesIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter(({ name }) => !IGNORED.some((pattern) => pattern.test(name)))
    .flatMap((entry) => (entry.isDirectory() ? filesIn(join(folder, entry.name)) : join(folder, entry.name)));
}

export function sources(): readonly Source[] {
  return filesIn('.')
    .filter((path) => /\.(ts|mts|mjs|js)$/.test(path) && !OUTSIDE_THE_RULES.test(path))
    .sort()
    .map((path) => ({ path, text: readFileSync(join(ROOT, path), 'utf8') }));
}

const IMPORT = /^\s*(?:import|export)\s+(type\s+)?(?:([\w*{][^'"`;]*?)\s+from\s+)?'([^']+)'/gm;
const DYNAMIC = /\bimport\(\s*'([^']+)'\s*\)/g;

export function imports({ text }: Source): readonly Import[] {
  const found: Import[] = [];
  for (const [, type, clause = '', from = ''] of text.matchAll(IMPORT)) {
    /** `import { type A, type B } from` names types only as well. */
    const names =
      /^\{([^}]*)\}$/
        .exec(clause)?.[1]
        ?.split(',')
        .filter((name) => name.trim() !== '') ?? [];
    const allTypes = names.length > 0 && names.every((name) => /^\s*type\s/.test(name));
    found.push({ from, typeOnly: type !== undefined || allTypes });
  }
  for (const [, from = ''] of text.matchAll(DYNAMIC)) found.push({ from, typeOnly: false });
  return found;
}

/** Path of an imported file of ours, or undefined for a package. */
export function target(source: Source, { from }: Import): string | undefined {
  return from.startsWith('.') ? normalize(join(dirname(source.path), from)) : undefined;
}

/** Text without comments and string contents: what is left of `"Math.random()"` is two quotes. */
export function code(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\/|\/\/[^\n]*|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/g, (part) =>
    part.startsWith('/') ? part.replace(/[^\n]/g, ' ') : `${part[0]}${part[0]}`,
  );
}

type ImportGraph = ReadonlyMap<string, readonly string[]>;
const GRAPHS = new WeakMap<readonly Source[], ImportGraph>();

/** The imports of the files that lead to a cycle. A file that imports none of the remaining files is dropped, until no such file is left. */
function cyclicPartOf(all: readonly Source[]): ImportGraph {
  const graph = new Map(
    all.map((source) => [source.path, imports(source).flatMap((each) => target(source, each) ?? [])]),
  );
  for (let sizeBefore = -1; sizeBefore !== graph.size;) {
    sizeBefore = graph.size;
    for (const [path, targets] of graph) if (!targets.some((to) => graph.has(to))) graph.delete(path);
  }
  return graph;
}

/** A shortest way from one of the files back to itself over value and type imports, if there is one. */
export function cycleThrough(source: Source, all: readonly Source[]): readonly string[] | undefined {
  const graph = GRAPHS.get(all) ?? cyclicPartOf(all);
  GRAPHS.set(all, graph);
  const next = (path: string): readonly string[] => graph.get(path) ?? [];
  const cameFrom = new Map<string, string>();
  const queue = [source.path];
  for (let path = queue.shift(); path !== undefined; path = queue.shift()) {
    for (const to of next(path)) {
      if (to === source.path) {
        const way = [to];
        for (let back: string | undefined = path; back !== undefined; back = cameFrom.get(back)) way.unshift(back);
        return way;
      }
      if (cameFrom.has(to) || to === path) continue;
      cameFrom.set(to, path);
      queue.push(to);
    }
  }
  return undefined;
}

/** It compiles an effects file into the binding that the sidecar hands to the kit. */
const BINDS = 'conformance/hooks/file/file.ts';

/**
 * Hooks have a sink's requirements. The list of rules and the parts read each role's, and fast-check draws the schedules of sinks and hooks.
 * `compare --sink` runs the vectors of a change, which only sinks have.
 */
export const isLent = (to: string, { path }: Source): boolean =>
  (to === BINDS && /^(runs|extras\/production\/library)\//.test(path)) ||
  /^(runs\/role-rules|extras\/[^/]+\/part)\.ts$/.test(path) ||
  (to.startsWith('conformance/sink/change-vectors/') && path === 'runs/library/sink-on-vectors.ts') ||
  (/^conformance\/(sink|hooks)\//.test(to) && path.startsWith('runs/fast-check/')) ||
  (to === 'conformance/sink/requirements.ts' && path.startsWith('conformance/hooks/'));
