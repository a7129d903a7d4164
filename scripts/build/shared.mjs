// Holds what the parts of the build share: the entry points, which come from package.json, and the options of esbuild.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

const { dependencies, peerDependencies, exports } = JSON.parse(readFileSync('package.json', 'utf8'));

/** False in a copy of the repository that has only the core. */
export const HAS_EXTRAS = existsSync('extras');

/** The entries that add the parts of the extras, by the core's entry whose place they take. */
const IN_PACKAGE = {
  index: 'package/index',
  'runs/fast-check/index': 'package/fast-check',
  'bin/finality': 'package/finality',
  'bin/reading': 'package/reading',
  'runs/workers/worker': 'package/worker',
};

/** Takes and returns the path of a source without its ending. */
export const publishedSourceOf = (entry) => (HAS_EXTRAS && IN_PACKAGE[entry]) || entry;

export const isPresent = (path) => HAS_EXTRAS || !path.startsWith('extras/');

/** The path of each subpath of the package within `dist/`, without its ending. */
export const ENTRIES = Object.values(exports)
  .flatMap((each) => /^\.\/dist\/(.+)\.js$/.exec(each.default)?.[1] ?? [])
  .filter(isPresent);

/** The folder of a build that has the library once more, as CommonJS. */
export const COMMONJS = 'cjs';

/** These are dependencies only for our declarations and examples. zod loads faster from a bundle, and Jest cannot load canonicalize. */
const ALWAYS_BUNDLED = ['canonicalize', 'zod'];

/** Names are kept and lines are short, so that stack traces are readable. */
export const COMPACT = { minifySyntax: true, minifyWhitespace: true, lineLimit: 200 };

/** Returns options of esbuild that bundle all development dependencies, and of the other dependencies only those that are named. */
export const bundling = (...bundled) => ({
  ...COMPACT,
  bundle: true,
  splitting: true,
  format: 'esm',
  platform: 'node',
  target: 'node26',
  external: Object.keys({ ...dependencies, ...peerDependencies }).filter(
    (name) => !ALWAYS_BUNDLED.includes(name) && !bundled.includes(name),
  ),
  /** The main file of jsonc-parser loads its parts in a way that no bundler can follow. */
  alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
  logLevel: 'warning',
});

export function write(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
