import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { inFolder } from '../../hooks/run.ts';
import { namingsIn } from './traced.ts';

test.each(['postgres', 'mysql'] as const)('the threads of Python name their lines on %s', async (kind) => {
  const namings = await namingsIn(kind, ['python3', join(import.meta.dirname, 'programs/drivers.py')]);
  expect(namings).toEqual({ 'mark-first': 'right', 'mark-second': 'right' });
});

test("tracing keeps the user's sitecustomize.py, blocking sockets and class of connections", () =>
  inFolder(async (folder) => {
    writeFileSync(join(folder, 'sitecustomize.py'), 'OWNER = "the user"');
    vi.stubEnv('PYTHONPATH', folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    const namings = await namingsIn('postgres', ['python3', join(import.meta.dirname, 'programs/unusual-settings.py')]);
    expect(namings).toEqual({ 'mark-of-class': 'right' });
  }));

test('the script that starts a server gives no line', async () => {
  const namings = await namingsIn('postgres', ['python3', join(import.meta.dirname, 'programs/launcher')]);
  expect(namings).toEqual({ 'mark-of-library': 'none' });
});
