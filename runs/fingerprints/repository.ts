/** Where this process works in its repository: the same text in every clone, so it tells the services of a monorepo apart on any machine. */
import { existsSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';

/** Undefined outside of a repository. */
export function repositoryRoot(here = process.cwd()): string | undefined {
  if (existsSync(join(here, '.git'))) return here;
  const above = dirname(here);
  return above === here ? undefined : repositoryRoot(above);
}

/** Undefined at the root as well: a record says where it ran only if that is a folder of its own. */
export function folderInRepository(here = process.cwd()): string | undefined {
  const inside = relative(repositoryRoot(here) ?? here, here);
  return inside === '' ? undefined : inside.split(sep).join('/');
}
