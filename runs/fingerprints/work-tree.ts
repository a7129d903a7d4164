/**
 * The code in a repository, as git sees it: a commit, and the files that differ from it. Nothing here writes into `.git`.
 *
 * Two constants take the place of a digest: `REMOVED` for a file that does not exist, and `OUTPUT` for one into which this process prints.
 */
import { hash } from 'node:crypto';
import { accessSync, constants, existsSync, lstatSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { undefinedIfThrows } from '../../conformance/io/launch/tree.ts';
import { MAX_CHANGES, OUTPUT, REMOVED, type RepositoryState } from '../../reports/run/identity.ts';
import { isFileOfThisTool, isOwnStdoutOrStderr } from './own-files.ts';
import { git, repositoryRoot } from './repository.ts';

const STORE = /(^|\/)\.finality(-\w+)?(\/|$)/;
/** What an installation or a run leaves behind is no source, unless it is tracked. */
const BY_PRODUCT = /(^|\/)(node_modules|__pycache__)(\/|$)|\.log$|(^|\/)failures\/[^/]+\.(json|trace\.ndjson)$/;
const STATUS = ['status', '--porcelain', '-z', '--untracked-files=all', '--no-renames', '--ignore-submodules=none'];
/** This entry stands for the changes beyond the `MAX_CHANGES` that a record lists. */
const FURTHER_FILES = '(further uncommitted files)';

const digestOfJson = (value: unknown): string => hash('sha256', JSON.stringify(value));
const quotedForGit = (path: string): string => `"${path.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`;

/** Undefined if git is not installed, refuses the repository, or ignores the whole folder. */
export function repositoryStateAt(folder = process.cwd()): RepositoryState | undefined {
  const root = repositoryRoot(folder);
  if (root === undefined) return undefined;
  const isIgnored = folder !== root && git(root, ['check-ignore', '-q', folder]) !== undefined;
  const status = isIgnored ? undefined : git(root, STATUS);
  if (status === undefined) return undefined;
  const entries = status.split('\0').filter((entry) => entry !== '');
  const sources = entries.filter((entry) => !(entry.startsWith('??') && BY_PRODUCT.test(entry.slice(3))));
  const paths = [...new Set(sources.map((entry) => entry.slice(3).replace(/\/$/, '')))]
    .filter((path) => !STORE.test(path) && !isFileOfThisTool(join(root, path)))
    .sort();
  const all = digestsOf(root, paths);
  if (all === undefined) return undefined;
  const unlisted = all.slice(MAX_CHANGES - 1);
  const rest = unlisted.length === 0 ? [] : [{ path: FURTHER_FILES, digest: digestOfJson(unlisted) }];
  const [commit = null, tree = null] = git(root, ['rev-parse', 'HEAD', 'HEAD^{tree}'])?.split('\n') ?? [];
  return { commit, tree, changes: [...all.slice(0, MAX_CHANGES - 1), ...rest] };
}

/** These are git's own object ids, so a file keeps its digest when it is committed. */
function digestsOf(root: string, paths: readonly string[]): RepositoryState['changes'] | undefined {
  const special = new Map(paths.map((path) => [path, digestUnlessPlain(root, join(root, path))]));
  const plain = paths.filter((path) => special.get(path) === undefined);
  const ids = plain.length === 0 ? '' : git(root, ['hash-object', '--stdin-paths'], plain.map(quotedForGit).join('\n'));
  if (ids === undefined) return undefined;
  const idOf = new Map(ids.split('\n').map((id, index) => [plain[index], id]));
  return paths.map((path) => ({ path, digest: special.get(path) ?? idOf.get(path) ?? REMOVED }));
}

function digestUnlessPlain(root: string, path: string): string | undefined {
  const stat = undefinedIfThrows(() => lstatSync(path));
  if (stat === undefined) return REMOVED;
  if (stat.isSymbolicLink()) return git(root, ['hash-object', '--stdin'], readlinkSync(path))?.trim();
  if (isOwnStdoutOrStderr(stat)) return OUTPUT;
  if (stat.isFile())
    return undefinedIfThrows(() => accessSync(path, constants.R_OK) ?? true) ? undefined : 'unreadable';
  const submodule = existsSync(join(path, '.git')) ? repositoryStateAt(path) : undefined;
  if (submodule === undefined) return REMOVED;
  return submodule.changes.length === 0 ? (submodule.commit ?? REMOVED) : digestOfJson(submodule);
}

/** The files that differ between two states, from the root of the repository. */
export function changesBetween(root: string, then: RepositoryState, now: RepositoryState): readonly string[] {
  if (then.tree === now.tree && digestOfJson(then.changes) === digestOfJson(now.changes)) return [];
  const [before, after] = [filesOf(root, then), filesOf(root, now)];
  if (before === undefined || after === undefined)
    return [`the commit (it was ${then.commit?.slice(0, 12)}, which this clone does not have)`];
  const hasChanged = (path: string): boolean => {
    const [was = REMOVED, is = REMOVED] = [before.get(path), after.get(path)];
    if (was === is || was === OUTPUT || is === OUTPUT || STORE.test(path)) return false;
    const asItWas = () => git(root, ['cat-file', 'blob', was]) ?? '';
    return existsSync(join(root, path)) ? !isFileOfThisTool(join(root, path)) : !isFileOfThisTool(path, asItWas);
  };
  return [...new Set([...before.keys(), ...after.keys()])].filter(hasChanged).sort();
}

/** Returns those of the changed files that git does not track now, and that the commit of the earlier state lacks too. */
export function untrackedAmong(root: string, then: RepositoryState, changed: readonly string[]): readonly string[] {
  if (changed.length === 0) return [];
  const committed = filesOf(root, { ...then, changes: [] });
  const tracked = git(root, ['ls-files', '-z'])?.split('\0');
  if (committed === undefined || tracked === undefined) return [];
  const known = new Set([FURTHER_FILES, ...committed.keys(), ...tracked]);
  return changed.filter((path) => !known.has(path));
}

/** A digest of what these files were in that state, whether they were committed or not. Undefined if the clone lacks the commit. */
export function digestOfFiles(root: string, code: RepositoryState, paths: readonly string[]): string | undefined {
  const files = paths.length === 0 ? new Map<string, string>() : filesOf(root, code);
  return files && digestOfJson(paths.map((path) => [path, files.get(path) ?? REMOVED]));
}

function filesOf(root: string, { tree, changes }: RepositoryState): ReadonlyMap<string, string> | undefined {
  const listing = tree === null ? '' : git(root, ['ls-tree', '-rz', tree]);
  if (listing === undefined) return undefined;
  const files = new Map<string, string>();
  for (const [, id = '', path = ''] of listing.matchAll(/\d+ \w+ (\w+)\t([^\0]+)/g)) files.set(path, id);
  for (const { path, digest } of changes) files.set(path, digest);
  return files;
}
