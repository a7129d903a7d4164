/**
 * Finds the root of the git repository and the working folder's place in it, and runs git. That place is the same in every clone, so a record uses it to tell
 * the services of a monorepo apart.
 */
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';

/** Undefined outside of a repository. */
export function repositoryRoot(here = process.cwd()): string | undefined {
  if (existsSync(join(here, '.git'))) return here;
  const above = dirname(here);
  return above === here ? undefined : repositoryRoot(above);
}

/** The folder into which GitHub or GitLab has put the project. */
export function workspaceOfJob(): string | undefined {
  const { GITHUB_WORKSPACE, CI_PROJECT_DIR } = process.env;
  const named = GITHUB_WORKSPACE || CI_PROJECT_DIR || '';
  return existsSync(named) ? realpathSync(named) : undefined;
}

/** Returns the folder to which a record's `folder` is relative. A CI job may have the files of a repository without its `.git`. */
export function checkoutRoot(here = process.cwd()): string {
  const workspace = workspaceOfJob();
  const isInWorkspace = workspace !== undefined && here.startsWith(join(workspace, sep));
  return repositoryRoot(here) ?? (isInWorkspace ? workspace : here);
}

/** Returns the working folder's path from the root, or undefined at the root itself. */
export function folderInRepository(here = process.cwd()): string | undefined {
  const inside = relative(checkoutRoot(here), here);
  return inside === '' ? undefined : inside.split(sep).join('/');
}

/** Runs git so that it neither refreshes the index nor fetches. */
export function runGit(root: string, args: readonly string[], input = ''): SpawnSyncReturns<string> {
  /** A hook of git gets these, and they would also apply to a submodule. */
  const { GIT_DIR: _folder, GIT_WORK_TREE: _tree, GIT_INDEX_FILE: _index, ...inherited } = process.env;
  const env = { ...inherited, GIT_OPTIONAL_LOCKS: '0', GIT_NO_LAZY_FETCH: '1' };
  return spawnSync('git', args, { cwd: root, env, input, encoding: 'utf8', maxBuffer: 2 ** 29 });
}

/** What git prints, or undefined if it fails. */
export function git(root: string, args: readonly string[], input = ''): string | undefined {
  const { status, stdout } = runGit(root, args, input);
  return status === 0 ? stdout : undefined;
}

/** Whether git tracks the file, or any file in the folder. */
export const isTracked = (root: string, path: string): boolean =>
  Boolean(git(root, ['--literal-pathspecs', 'ls-files', '--recurse-submodules', '--', path]));
