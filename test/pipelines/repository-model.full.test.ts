/** Histories of the model, with real git and the real command. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { entriesOfFolder } from '../../runs/files.ts';
import { COMMAND } from '../command.ts';
import { repository } from '../repository.ts';
import {
  ASKED,
  cacheKeyOf,
  FILES,
  FOLDERS,
  histories,
  type Job,
  outcomeOf,
  type State,
  statesOf,
} from './repository-model.ts';

const TEST = ['test', 'sink', 'stdio:python3 sink.py', '--case', 'cas-lost-to-abort'];
/** RESULT makes it take a lost CAS for COMMIT, or end at its start. */
const SINK = readFileSync(new URL('../../starters/sink.py', import.meta.url), 'utf8')
  .replace(
    /^( *)value = self.understood\(child, answer\) if answer.*/gm,
    '$&\n$1value = "COMMIT" if os.environ.get("RESULT") == "fails" else value',
  )
  .replace(/^if __name__/m, 'if os.environ.get("RESULT") == "cannot run":\n    sys.exit(1)\n$&');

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

  const versions = Object.fromEntries(FILES.map((file) => [file, 0]));
  /** By the key of a test: the files that the test has added to the store. */
  const cache = new Map<string, readonly (readonly [path: string, text: string])[]>();
  const storedIn = (folder: string) =>
    entriesOfFolder(join(root, folder, '.finality/runs')).map((name) => `${folder}/.finality/runs/${name}`);
  const TOLD = {
    nothing: {},
    'the policy': { FINALITY_GATE_POLICY: join(root, 'policy.json') },
  };

  return history.map(({ keepsRecords, told, usesCache, steps }, job) => {
    const variables = { FINALITY_JOB: `job ${job}`, ...TOLD[told] };
    function testSucceeds(folder: string, result: string): boolean {
      const key = cacheKeyOf(folder, versions);
      const cached = usesCache ? cache.get(key) : undefined;
      for (const [path, text] of cached ?? []) write(path, text);
      if (cached !== undefined) return true;
      const before = storedIn(folder);
      if (!succeeds(TEST, folder, { ...variables, RESULT: result })) return false;
      const added = storedIn(folder).filter((path) => !before.includes(path));
      if (usesCache)
        cache.set(
          key,
          added.map((path) => [path, readFileSync(join(root, path), 'utf8')]),
        );
      return true;
    }
    if (job === 0 || !keepsRecords) for (const folder of FOLDERS) remove(`${folder}/.finality`);
    let hasFailed = false;
    for (const step of steps) {
      if (step.kind === 'edit') {
        edit(step.file, step.version);
        versions[step.file] = step.version;
        // In the model every file is tracked.
        if (step.file === 'new.sql') commit();
      } else if (step.kind === 'commit') commit();
      else if (!testSucceeds(step.folder, step.result)) hasFailed = true;
    }
    expect(hasFailed, `a test of job ${job} has kept its exit code`).toBe(statesOf(history)[job]?.hasFailedStep);
    return succeeds(['gate', ...records(), '--policy', 'policy.json'], '.', variables) && !hasFailed;
  });
}

const isGreen = (state: State) => outcomeOf(state) === 'green';
const withoutRefunds = (state: State) => ({ ...state, runs: state.runs.filter((run) => ASKED.includes(run.folder)) });
const hasNoOwnRun = ({ job, runs }: State) => runs.every((run) => run.job !== job);

const SITUATIONS: Readonly<Record<string, (state: State) => boolean>> = {
  'only the unknown service fails': (state) => !isGreen(state) && isGreen(withoutRefunds(state)),
  'the runs of an earlier job count': (state) => isGreen(state) && hasNoOwnRun(state),
  'a kept failure is repaired': (state) => isGreen(state) && withoutRefunds(state).runs.some((run) => !run.passes),
  'a kept failure stands': (state) => outcomeOf(state) === 'this code has failed before',
  'a run from the cache counts': (state) => isGreen(state) && state.restored.some((run) => run.job < state.job),
  'a rerun is green after an outage': (state) => state.isRerun && isGreen(state),
  'a rerun with a cache fails again': ({ isRerun, restored, hasFailedStep, runs }) =>
    isRerun && restored.length > 0 && hasFailedStep && runs.every((run) => run.told === 'the policy'),
  'an edit outdates a run': (state) => outcomeOf(state) === 'this code was not tested' && state.runs.length > 2,
};

test.each(Object.entries(SITUATIONS))('a history in which %s', async (_, applies) => {
  const [history = []] = await fc.sample(
    histories.filter((each) => statesOf(each).some(applies)),
    { numRuns: 1 },
  );
  expect(greenJobsOf(history), JSON.stringify(history)).toEqual(statesOf(history).map(isGreen));
});
