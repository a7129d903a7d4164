/** A process builds the supervisor once, so a machine without a C compiler needs a test file of its own. */
import { execFileSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { only, tester } from '../tested.ts';
import { seats } from './seats.ts';

const { folder, tested } = tester();

test('without the supervisor a half-done write passes, and the report says what is missing', async () => {
  const python = execFileSync('python3', ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).trim();
  symlinkSync(python, join(folder, 'python3'));
  vi.stubEnv('PATH', folder);
  vi.stubEnv('XDG_CACHE_HOME', folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { exitCode, result, text } = await tested({ ...seats('marks', 'wal'), ...only('repeat', 'kill-after') });
  expect(exitCode, text).toBe(0);
  expect(result.unseen[0]).toMatch(/transactions of SQLite, since the supervisor cannot run: it needs a C compiler/);
});
