/** Histories of the model, with real git and the real command. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { COMMAND } from '../command.ts';
import { repository } from '../repository.ts';
import { ASKED, FILES, FOLDERS, histories, type Job, outcomeOf, type State, statesOf } from './repository-model.ts';

const TEST = ['test', 'sink', 'stdio:python3 sink.py', '--case', 'cas-lost-to-abort'];
/** With FAILS, it takes a lost CAS for COMMIT. */
const SINK = readFileSync(new URL('../../starters/sink.py', import.meta.url), 'utf8').replace(
  /^( *)value = self.understood\(child, answer\) if answer.*/gm,
  '$&\n$1value = "COMMIT" if os.environ.get("FAILS") else value',
);

function greenJobsOf(history: readonly Job[]): readonly boolean[] {
  const { root, write, remove, commit } = repository();
  const succeeds = (args: readonly string[], folder = '.', variables = {}) => {
    const env = { ...process.env, FINALITY_CI: 'none', ...variables };
    return spawnSync(process.execPath, [...COMMAND, ...args], { cwd: join(root, folder), env }).status === 0;
  };
  const edit = (file: string, version: number) =>
    file === 'new.sql' && version === 0 ? remove(file) : write(file, `${SINK}# ${version}\n`);
  const records = () => ASKED.map((folder) => join(root, folder, '.finality/runs')).filter(existsSync);
  write('.gitignore', '.finality\n');
  for (const file of FILES) edit(file, 0);
  commit();
  for (const folder of ASKED) expect(succeeds(TEST, folder)).toBe(true);
  expect(succeeds(['gate', ...records(), '--write-policy', 'policy.json'])).toBe(true);

  return history.map(({ keepsRecords, isGated, steps }, job) => {
    const variables = { FINALITY_JOB: `job ${job}`, FINALITY_GATED: String(isGated) };
    if (job === 0 || !keepsRecords) for (const folder of FOLDERS) remove(`${folder}/.finality`);
    let hasFailed = false;
    for (const step of steps) {
      if (step.kind === 'edit') edit(step.file, step.version);
      else if (step.kind === 'commit') commit();
      else if (!succeeds(TEST, step.folder, { ...variables, FAILS: step.passes ? '' : '1' })) hasFailed = true;
    }
    expect(hasFailed && isGated, 'a gated test has ended the job').toBe(false);
    return succeeds(['gate', ...records(), '--policy', 'policy.json'], '.', variables) && !hasFailed;
  });
}

const isGreen = (state: State) => outcomeOf(state) === 'green';
const withoutRefunds = (state: State) => ({ ...state, runs: state.runs.filter((run) => ASKED.includes(run.folder)) });
const isGated = ({ runs }: State) => runs.every((run) => run.isGated);
const hasNoOwnRun = ({ job, runs }: State) => runs.every((run) => run.job !== job);

const SITUATIONS: Readonly<Record<string, (state: State) => boolean>> = {
  'only the unknown service fails': (state) => isGated(state) && !isGreen(state) && isGreen(withoutRefunds(state)),
  'the runs of an earlier job count': (state) => isGreen(state) && hasNoOwnRun(state),
  'a kept failure is repaired': (state) => isGreen(state) && withoutRefunds(state).runs.some((run) => !run.passes),
  'a kept failure stands': (state) => outcomeOf(state) === 'this code has failed before',
  'an edit outdates a run': (state) => outcomeOf(state) === 'this code was not tested' && state.runs.length > 2,
};

test.each(Object.entries(SITUATIONS))('a history in which %s', (_, applies) => {
  const [history = []] = fc.sample(
    histories.filter((each) => statesOf(each).some(applies)),
    1,
  );
  expect(greenJobsOf(history), JSON.stringify(history)).toEqual(statesOf(history).map(isGreen));
});
