/**
 * Builds for tests, each in a folder of its own beside `dist`. A build is made when a test file first asks for it, and is kept for the next
 * run. Its name has the digest of the sources, so a change of them is a new build.
 */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isInTestFolder } from '../scripts/checks/lanes.ts';
import { SOURCE_FOLDERS } from './arrows.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
export const SOURCES = [
  ...SOURCE_FOLDERS,
  'examples/a2a',
  'examples/coordinator',
  'examples/demo',
  'scripts/build',
].filter((folder) => existsSync(join(root, folder)));
export const FILES = [
  'index.ts',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'tsconfig.build.json',
  'scripts/build.mjs',
];
const BUILT = '.built-';
/** Milliseconds after which a build of other sources is removed: no test that still uses it is running then. */
const STALE = 3_600_000;

/** Every file but the READMEs and the tests counts, since a build also reads styles and settings. `tree` is the root of a repository. */
export function digestOfSources(tree: string = root): string {
  const sources = SOURCES.flatMap((folder) =>
    readdirSync(join(tree, folder), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && entry.name !== 'README.md')
      .map(({ parentPath, name }) => relative(tree, join(parentPath, name)))
      .filter((path) => !isInTestFolder(path)),
  );
  const hash = createHash('sha256');
  for (const name of [...sources, ...FILES].sort()) hash.update(name).update(readFileSync(join(tree, name)));
  return hash.digest('hex').slice(0, 16);
}

/** Two workers may build at once; the first one to finish gives the folder its name. */
export function builtFolder(what: 'command' | 'package'): string {
  const folder = join(root, `${BUILT}${what}-${digestOfSources()}`);
  if (existsSync(folder)) return folder;
  for (const name of readdirSync(root).filter((each) => each.startsWith(BUILT))) {
    const old = join(root, name);
    /** Another worker may have removed the folder meanwhile. */
    const builtAt = statSync(old, { throwIfNoEntry: false })?.mtimeMs ?? Infinity;
    if (Date.now() - builtAt > STALE) rmSync(old, { recursive: true, force: true });
  }
  const unfinished = mkdtempSync(join(root, `${BUILT}new-`));
  const flags = what === 'command' ? ['--command'] : [];
  execFileSync(process.execPath, ['scripts/build.mjs', unfinished, ...flags], { cwd: root, stdio: 'inherit' });
  try {
    renameSync(unfinished, folder);
  } catch (error) {
    if (!existsSync(folder)) throw error;
    rmSync(unfinished, { recursive: true, force: true });
  }
  return folder;
}
