import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { doctor } from '../../../runs/library/doctor.ts';

const program = fileURLToPath(new URL('../../corpus/sink/python-storage/sink.py', import.meta.url));

test.each(['sqlite-outbox', 'polling'])('a sink that posts after its answer is well: %s', async (design) => {
  const { exitCode, text } = await doctor('sink', `stdio:python3 '${program}' ${design}`);
  expect([exitCode, text]).toEqual([0, expect.stringContaining('posts later')]);
});
