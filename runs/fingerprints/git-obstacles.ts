/** Why git cannot show the code of a checkout, where the user can change that. Nothing here changes a setting of git. */
import { git, runGit } from './repository.ts';

/** Git refuses the checkout of another owner, as in a container job. Its message names the setting in every language. */
export const isOfAnotherOwner = (root: string): boolean =>
  String(runGit(root, ['rev-parse', '--git-dir']).stderr).includes('safe.directory');

/** Their paths from the root. */
export function unfetchedSubmodules(root: string): readonly string[] {
  const status = git(root, ['submodule', 'status', '--recursive']) ?? '';
  return [...status.matchAll(/^-\w+ (.+)$/gm)].map(([, path = '']) => path);
}
