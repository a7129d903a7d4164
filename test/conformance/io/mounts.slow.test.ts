import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { removeUnlessMounted } from '../../../conformance/io/mounts.ts';

/** So many that the writer has its turn while they are removed. */
const FILES = 3_000;
const LATE_WRITER = 'echo ready; while [ -e 0 ]; do :; done; : > late';

test('a folder is removed although a process writes one more file into it meanwhile', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'mounts-test-'));
  for (let file = 0; file < FILES; file++) writeFileSync(join(folder, String(file)), '');
  const writer = spawn('/bin/sh', ['-c', LATE_WRITER], { cwd: folder });
  await once(writer.stdout, 'data');
  expect(removeUnlessMounted(folder)).toBeUndefined();
  expect(existsSync(folder)).toBe(false);
});
