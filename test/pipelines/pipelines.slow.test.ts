/** Pipelines of many kinds, each with what the gate must answer: real commands in real folders. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { COMMAND } from '../command.ts';
import { KNOWN } from '../known.ts';
import { byLevel, fullTest } from '../level.ts';

/** A hundred pipelines of several commands each: minutes on a quiet machine, and many on a busy one. */
const TIMEOUT_MS = 2_400_000;
/** On every change: a few in which a run is missing or stale. The gate's other decisions are tested in process (test/reports/policy/). */
const SHORT_SET = [
  'cache_has_yesterdays_green',
  'monorepo_one_did_not_run',
  'record_edited_to_green',
  'shard_missing',
  'killed',
];
/** Done side by side. */
const PARTS = byLevel({ run: 1, full: 2 });

const script = fileURLToPath(new URL('pipelines.sh', import.meta.url));

async function part(index: number): Promise<readonly string[]> {
  const env = { ...process.env, FINALITY_COMMAND: COMMAND[0], PARTS: String(PARTS), PART: String(index) };
  const names = byLevel({ run: SHORT_SET, full: [] });
  const { stdout } = await promisify(execFile)('bash', [script, ...names], { env, maxBuffer: 2 ** 26 });
  return stdout.trimEnd().split('\n');
}

test('every pipeline gets the answer that a user expects', { ...KNOWN, timeout: TIMEOUT_MS }, async () => {
  const lines = (await Promise.all(Array.from({ length: PARTS }, (_, index) => part(index)))).flat();
  expect(lines.filter((line) => !line.startsWith('right '))).toEqual([]);
  expect(lines.length).toBeGreaterThanOrEqual(byLevel({ run: SHORT_SET.length, full: 101 }));
});

/** Those whose answer, or whose way to it, depends on git. */
const WITHOUT_GIT = [
  'matrix_gated_by_another_job',
  'second_attempt_left_nothing',
  'cache_has_yesterdays_green',
  'package_of_several_files',
  'left_in_a_subfolder',
  'left_beside_the_gate',
  'left_to_a_later_stage',
  'left_unfinished_to_a_later_stage',
  'tested_file_is_deleted_in_the_job',
  'program_after_a_migration',
];

fullTest('without git, the named files and the job decide', async () => {
  const env = { ...process.env, FINALITY_COMMAND: COMMAND[0], WITHOUT_GIT: '1' };
  const { stdout } = await promisify(execFile)('bash', [script, ...WITHOUT_GIT], { env });
  expect(stdout).toBe(WITHOUT_GIT.map((name) => `right     ${name}\n`).join(''));
});
