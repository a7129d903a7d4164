/**
 * A repository and its CI jobs, with the rules of the guide as the oracle. The policy asks for a run in `.` and one in `pay`, and the gate
 * is given the records of these two. `refunds` is a service that it is not told of.
 */
import fc from 'fast-check';

export const ASKED = ['.', 'pay'];
export const FOLDERS = [...ASKED, 'refunds'];
export const programIn = (folder: string) => `${folder}/sink.py`;
/** No command names the last two. The version 0 of `new.sql` is that it does not exist. */
export const FILES = [...FOLDERS.map(programIn), 'settings.json', 'new.sql'];

type Versions = Readonly<Record<string, number>>;

type Step =
  | { kind: 'edit'; file: string; version: number }
  | { kind: 'commit' }
  | { kind: 'test'; folder: string; passes: boolean };

export interface Job {
  keepsRecords: boolean;
  isGated: boolean;
  steps: readonly Step[];
}

export interface Run {
  job: number;
  folder: string;
  passes: boolean;
  isGated: boolean;
  files: Versions;
}

const mostly = fc.constantFrom(true, true, true, false);
const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ kind: fc.constant('edit'), file: fc.constantFrom(...FILES), version: fc.nat(2) }),
  fc.record({ kind: fc.constant('commit') }),
  fc.record({ kind: fc.constant('test'), folder: fc.constantFrom(...FOLDERS), passes: fc.boolean() }),
);
const USUAL_TESTS = ASKED.map((folder): Step => ({ kind: 'test', folder, passes: true }));
const few = fc.array(step, { maxLength: 3 });
const steps = fc
  .tuple(few, mostly, few)
  .map(([before, tests, after]) => [...before, ...(tests ? USUAL_TESTS : []), ...after]);

export const histories: fc.Arbitrary<readonly Job[]> = fc.array(
  fc.record({ keepsRecords: mostly, isGated: mostly, steps }),
  { minLength: 2, maxLength: 4 },
);

/** What there is when the gate of a job begins. */
export interface State {
  job: number;
  files: Versions;
  runs: readonly Run[];
}

export function statesOf(history: readonly Job[]): readonly State[] {
  let files: Versions = Object.fromEntries(FILES.map((file) => [file, 0]));
  let runs: readonly Run[] = [];
  return history.map(({ keepsRecords, isGated, steps }, job) => {
    if (!keepsRecords) runs = [];
    for (const each of steps) {
      if (each.kind === 'edit') files = { ...files, [each.file]: each.version };
      if (each.kind === 'test') runs = [...runs, { job, isGated, files, folder: each.folder, passes: each.passes }];
    }
    return { job, files, runs };
  });
}

export const changedSince = (run: Run, { files }: State) => FILES.filter((file) => run.files[file] !== files[file]);

/** `green`, or the first rule that makes the job red. */
export function outcomeOf(state: State) {
  const { job, runs } = state;
  const counts = (run: Run) =>
    run.job === job ? !changedSince(run, state).includes(programIn(run.folder)) : changedSince(run, state).length === 0;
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
