/** The two builds that a benchmark compares: that of an earlier commit, and that of the working tree. */
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';

export interface Side {
  readonly root: string;
  readonly command: string;
}

/** Builds the commit in the folder `work`, unless `built` names a checkout of it that is installed and built already. */
export function buildOfCommit(commit: string, work: string, built: string | undefined): Side {
  const root = resolve(built ?? join(work, 'release'));
  if (built === undefined) {
    mkdirSync(root);
    execFileSync('git', ['archive', '--output', join(work, 'release.tar'), commit]);
    execFileSync('tar', ['-xf', join(work, 'release.tar'), '-C', root]);
    execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: root });
    execFileSync('npm', ['run', 'build'], { cwd: root });
  }
  return { root, command: join(root, 'dist/bin/finality.js') };
}

export function buildOfWorkingTree(): Side {
  execFileSync(process.execPath, ['scripts/build.mjs', '.built-bench', '--command']);
  return { root: resolve('.'), command: resolve('.built-bench/bin/finality.js') };
}
