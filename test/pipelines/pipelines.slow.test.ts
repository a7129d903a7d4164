/** Pipelines of many kinds, each with what the gate must answer. Real commands in real folders, so they take minutes. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { COMMAND } from '../command.ts';

/** A hundred pipelines of several commands each: minutes on a quiet machine, and many on a busy one. */
const PATIENCE_MS = 2_400_000;
/** Done side by side. */
const PARTS = 2;

const script = fileURLToPath(new URL('pipelines.sh', import.meta.url));

async function part(index: number): Promise<readonly string[]> {
  const env = { ...process.env, FINALITY_COMMAND: COMMAND[0], PARTS: String(PARTS), PART: String(index) };
  const { stdout } = await promisify(execFile)('bash', [script], { env, maxBuffer: 2 ** 26 });
  return stdout.trimEnd().split('\n');
}

test('every pipeline gets the answer that a user expects', { timeout: PATIENCE_MS }, async () => {
  const lines = (await Promise.all(Array.from({ length: PARTS }, (_, index) => part(index)))).flat();
  expect(lines.filter((line) => !line.startsWith('right '))).toEqual([]);
  expect(lines.length).toBeGreaterThan(100);
});
