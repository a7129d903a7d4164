/** Pipelines of many kinds, each with what the gate must answer: real commands in real folders. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { COMMAND } from '../command.ts';
import { KNOWN } from '../known.ts';
import { byLevel, fullTest } from '../level.ts';
import { sampleOf } from '../search.ts';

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
/**
 * The gate answered these rightly at their first run, and their text has not changed since, so `.ci/full` runs only a sample of them.
 * Every other pipeline counts as a known fault. Take a name out of this list once its pipeline gets a wrong answer.
 */
const NEVER_WRONG = [
  'one_of_three_databases_fails',
  'second_attempt_of_a_red_build_is_green',
  'cache_has_yesterdays_red_of_another_build',
  'cache_has_yesterdays_red_of_this_build',
  'monorepo_one_fails',
  'monorepo_one_twice',
  'monorepo_service_renamed',
  'monorepo_gated_within_each_service',
  'sink_file_renamed',
  'file_names_with_spaces',
  'lock_file_changes',
  'symlinked_sink_points_elsewhere',
  'moved_to_another_machine',
  'record_without_its_failing_lines',
  'record_cut_in_a_line',
  'record_cut_after_a_line',
  'record_empty',
  'records_in_one_file',
  'record_downloaded_as_a_web_page',
  'record_given_twice',
  'shard_doubled',
  'shards_of_two_divisions',
  'shard_of_another_build',
  'policy_of_an_older_suite',
  'policy_names_a_case_that_is_gone',
  'policy_with_a_slip',
  'policy_with_windows_line_ends',
  'baseline_still_fails',
  'baseline_with_windows_line_ends',
  'baseline_is_not_there',
  'clock_set_back',
  'checked_out_with_other_line_ends',
  'smaller_run_beside_the_whole',
  'secret_in_arguments',
  'virtualenv_activated',
];
/** Done side by side. */
const PARTS = byLevel({ run: 1, full: 2 });

const script = fileURLToPath(new URL('pipelines.sh', import.meta.url));

async function part(index: number): Promise<readonly string[]> {
  const selection = { EXCEPT: NEVER_WRONG.join(' '), PARTS: String(PARTS), PART: String(index) };
  const env = { ...process.env, FINALITY_COMMAND: COMMAND[0], ...selection };
  const names = byLevel({ run: SHORT_SET, full: [] });
  const { stdout } = await promisify(execFile)('bash', [script, ...names], { env, maxBuffer: 2 ** 26 });
  return stdout.trimEnd().split('\n');
}

test('each pipeline of a known fault gets the answer that a user expects', {
  ...KNOWN,
  timeout: TIMEOUT_MS,
}, async () => {
  const lines = (await Promise.all(Array.from({ length: PARTS }, (_, index) => part(index)))).flat();
  expect(lines.filter((line) => !line.startsWith('right '))).toEqual([]);
  expect(lines.length).toBeGreaterThanOrEqual(byLevel({ run: SHORT_SET.length, full: 101 }));
});

async function expectRight(names: readonly string[], settings: NodeJS.ProcessEnv = {}): Promise<void> {
  const env = { ...process.env, FINALITY_COMMAND: COMMAND[0], ...settings };
  const { stdout } = await promisify(execFile)('bash', [script, ...names], { env });
  expect(stdout).toBe(names.map((name) => `right     ${name}\n`).join(''));
}

fullTest('the pipelines that never got a wrong answer still get the right one', () =>
  expectRight(sampleOf(NEVER_WRONG, 3)),
);

/** Those whose answer, or whose way to it, depends on git. */
const WITHOUT_GIT = [
  'matrix_gated_by_another_job',
  'second_attempt_left_nothing',
  'cache_has_yesterdays_green',
  'package_of_several_files',
  'tested_file_is_deleted_in_the_job',
  'program_after_a_migration',
];

fullTest('without git, the named files and the job decide', () => expectRight(WITHOUT_GIT, { WITHOUT_GIT: '1' }));
