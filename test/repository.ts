/** A real git repository, which is removed when its test ends. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

export function repository(root = realpathSync(mkdtempSync(join(tmpdir(), 'finality-repository-')))) {
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const git = (...args: readonly string[]) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.invalid', ...args], {
      cwd: root,
      stdio: 'pipe',
    });
  git('init');
  return {
    root,
    git,
    write(name: string, content: string | Buffer) {
      mkdirSync(dirname(join(root, name)), { recursive: true });
      writeFileSync(join(root, name), content);
    },
    remove: (name: string) => rmSync(join(root, name), { recursive: true, force: true }),
    commit() {
      git('add', '-A');
      git('commit', '--allow-empty', '-m', 'change');
    },
  };
}
