/**
 * A repository and its CI jobs, with the rules of the guide as the oracle. The policy asks for a run in `.` and one in `pay`, and the gate
 * is given the records of these two. `refunds` is a service that it is not told of.
 */
import * as fc from 'fast-check';

export const ASKED = ['.', 'pay'];
export const FOLDERS = [...ASKED, 'refunds'];
export const programIn = (folder: string) => `${folder}/sink.py`;
/** No command names the last two. The version 0 of `new.sql` is that it does not exist. */
export const FILES = [...FOLDERS.map(programIn), 'settings.json', 'new.sql'];

type Versions = Readonly<Record<string, number>>;

type Result = 'passes' | 'fails' | 'cannot run';
/** What a job tells its tests of the gate. */
type Told = 'nothing' | 'the policy';

type Step =
  | { kind: 'edit'; file: string; version: number }
  | { kind: 'commit' }
  | { kind: 'test'; folder: string; result: Result };

export interface Job {
  keepsRecords: boolean;
  told: Told;
  /** A task runner repeats no test that has exited with 0 on the same files, and restores its record. */
  usesCache: boolean;
  /** The job repeats the tests of the failed job before it, on a new machine, and what could not run then runs now. */
  isRerun?: true;
  steps: readonly Step[];
}

export interface Run {
  job: number;
  folder: string;
  passes: boolean;
  result: Result;
  told: Told;
  files: Versions;
}

const mostly = fc.constantFrom(true, true, true, false);
const result = fc.constantFrom<Result>('passes', 'passes', 'passes', 'fails', 'fails', 'cannot run');
const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ kind: fc.constant('edit'), file: fc.constantFrom(...FILES), version: fc.nat(2) }),
  fc.record({ kind: fc.constant('commit') }),
  fc.record({ kind: fc.constant('test'), folder: fc.constantFrom(...FOLDERS), result }),
);
const USUAL_TESTS = ASKED.map((folder): Step => ({ kind: 'test', folder, result: 'passes' }));
const few = fc.array(step, { maxLength: 3 });
const steps = fc
  .tuple(few, mostly, few)
  .map(([before, tests, after]) => [...before, ...(tests ? USUAL_TESTS : []), ...after]);

const told = fc.constantFrom<Told>('the policy', 'the policy', 'nothing');
const jobs = fc.record({ keepsRecords: mostly, told, usesCache: fc.boolean(), steps });

export const histories: fc.Arbitrary<readonly Job[]> = fc
  .array(fc.tuple(jobs, fc.boolean()), { minLength: 2, maxLength: 4 })
  .map((drawn) => {
    const history: Job[] = [];
    for (const [job, mayBeRerun] of drawn) {
      history.push(job);
      if (mayBeRerun && statesOf(history).at(-1)?.hasFailedStep) history.push(rerunOf(job));
    }
    return history;
  });

function rerunOf(job: Job): Job {
  const tests = job.steps.filter((each) => each.kind === 'test');
  const steps = tests.map((each): Step => (each.result === 'cannot run' ? { ...each, result: 'passes' } : each));
  return { ...job, keepsRecords: false, isRerun: true, steps };
}

/** What there is when the gate of a job begins. */
export interface State {
  job: number;
  files: Versions;
  runs: readonly Run[];
  /** The runs that this job has taken from the cache. */
  restored: readonly Run[];
  /** A test has exited with another code than 0, so "Re-run failed jobs" repeats the tests, and not only the gate. */
  hasFailedStep: boolean;
  isRerun: boolean;
}

/** There is no baseline, so a failed test keeps its exit code. */
const shouldSucceed = ({ result }: Run): boolean => result === 'passes';

export const cacheKeyOf = (folder: string, files: Versions): string => JSON.stringify([folder, files]);

/** `succeeds`: whether the test of a run exits with 0. */
export function statesOf(history: readonly Job[], succeeds = shouldSucceed): readonly State[] {
  let files: Versions = Object.fromEntries(FILES.map((file) => [file, 0]));
  let runs: readonly Run[] = [];
  const cache = new Map<string, Run>();
  return history.map(({ keepsRecords, told, usesCache, isRerun = false, steps }, job) => {
    if (!keepsRecords) runs = [];
    const restored: Run[] = [];
    let hasFailedStep = false;
    for (const each of steps) {
      if (each.kind === 'edit') files = { ...files, [each.file]: each.version };
      if (each.kind !== 'test') continue;
      const { folder, result } = each;
      const cached = usesCache ? cache.get(cacheKeyOf(folder, files)) : undefined;
      const run = cached ?? { job, told, files, folder, result, passes: result === 'passes' };
      runs = [...runs, run];
      if (cached !== undefined) restored.push(cached);
      else if (!succeeds(run)) hasFailedStep = true;
      else if (usesCache) cache.set(cacheKeyOf(folder, files), run);
    }
    return { job, files, runs, restored, hasFailedStep, isRerun };
  });
}

export const changedSince = (run: Run, { files }: State) => FILES.filter((file) => run.files[file] !== files[file]);

/** `green`, or the first rule that makes the job red. */
export function outcomeOf(state: State) {
  const { job, runs } = state;
  const counts = (run: Run) => changedSince(run, state).length === 0;
  if (runs.some((run) => run.job === job && !run.passes)) return 'a test of this job has failed';
  const counting = runs.filter((run) => ASKED.includes(run.folder) && counts(run));
  if (counting.some((run) => !run.passes)) return 'this code has failed before';
  const isOnlyRetried = (failed: Run) => {
    const later = counting.filter((run) => run.folder === failed.folder);
    return later.length > 0 && later.every(({ files }) => changedSince(failed, { ...state, files }).length === 0);
  };
  if (runs.some((run) => !run.passes && isOnlyRetried(run))) return 'this code has failed before';
  const isTested = (folder: string) => counting.some((run) => run.folder === folder);
  return ASKED.every(isTested) ? 'green' : 'this code was not tested';
}
