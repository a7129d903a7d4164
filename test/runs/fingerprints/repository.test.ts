import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderInRepository } from '../../../runs/fingerprints/repository.ts';

test('a folder is named from the root of its repository, and has no name at the root or without one', () => {
  const root = mkdtempSync(join(tmpdir(), 'finality-repository-'));
  const service = join(root, 'services', 'a');
  mkdirSync(service, { recursive: true });
  expect(folderInRepository(service)).toBeUndefined();
  mkdirSync(join(root, '.git'));
  expect([folderInRepository(service), folderInRepository(root)]).toEqual(['services/a', undefined]);
  rmSync(root, { recursive: true });
});
