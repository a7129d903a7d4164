/** A process builds the supervisor once, so a machine without a C compiler needs a process of its own. */
import { execFileSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { folder } from '../../../../test/bin/folder.ts';
import { only } from '../tested.ts';
import { seats } from './seats.ts';

const { path, finality, written, remove } = folder();
afterAll(remove);

test('without the supervisor a half-done write passes, and the report says what is missing', () => {
  const python = execFileSync('python3', ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).trim();
  symlinkSync(python, join(path, 'python3'));
  vi.stubEnv('PATH', path);
  vi.stubEnv('XDG_CACHE_HOME', path);
  onTestFinished(() => void vi.unstubAllEnvs());
  const file = written('seats.json', JSON.stringify({ ...seats('marks', 'wal'), ...only('repeat', 'kill-after') }));
  const { code, out, err } = finality(['test', 'effects', file, '--depth', '1', '--yes-sandbox', '--json']);
  expect(code, out + err).toBe(0);
  expect(JSON.parse(out).unseen[0]).toMatch(
    /transactions of SQLite, since the supervisor cannot run: it needs a C compiler/,
  );
});
