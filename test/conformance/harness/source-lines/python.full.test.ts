import { join } from 'node:path';
import { expect, test } from 'vitest';
import { namingsIn } from './traced.ts';

test.each(['postgres', 'mysql'] as const)('the threads of Python name their lines on %s', async (kind) => {
  const namings = await namingsIn(kind, ['python3', join(import.meta.dirname, 'programs/drivers.py')]);
  expect(namings).toEqual({ 'mark-first': 'right', 'mark-second': 'right' });
});
