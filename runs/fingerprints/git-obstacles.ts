/**
 * Finds two reasons why git cannot show the code of a checkout, so that the CI gate can tell the user how to remove them. Nothing here changes a setting of
 * git.
 */
import { git, runGit } from './repository.ts';

/** Git refuses the checkout of another owner, as in a container job. Its message names the setting in every language. */
export const isOfAnotherOwner = (root: string): boolean =>
  String(runGit(root, ['rev-parse', '--git-dir']).stderr).includes('safe.directory');

/** Returns the paths, from the root, of the submodules that are not checked out. */
export function unfetchedSubmodules(root: string): readonly string[] {
  const status = git(root, ['submodule', 'status', '--recursive']) ?? '';
  return [...status.matchAll(/^-\w+ (.+)$/gm)].map(([, path = '']) => path);
}
