/** The decision of the gate against the model. What git and the store would say is taken from the model here. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { decided, EMPTY_BASELINE, policyOf, type RunRecord } from '../../reports/index.ts';
import {
  ASKED,
  changedSince,
  histories,
  outcomeOf,
  programIn,
  type Run,
  type State,
  statesOf,
} from './repository-model.ts';

const jobOf = (number: number) => ({ pipeline: String(number), name: String(number) });

function recordOf({ job, folder, passes, files }: Omit<Run, 'isGated'>): RunRecord {
  const code = { commit: null, tree: JSON.stringify(files), changes: [] };
  const verdict = passes ? 'held' : 'violated';
  const tested = { artifact: null, files: [], build: 'files', plan: {}, shard: null } as const;
  return {
    header: { kind: 'conformance', release: '0.8.0', job: jobOf(job), folder, code, ...tested },
    units: [],
    about: [{ name: 'target', value: 'stdio:python3 sink.py' }],
    checks: [{ suite: 'cases', subject: 'sink', name: 'a case', required: true, verdict, why: '', shows: [] }],
    end: { conclusion: verdict, exitCode: passes ? 0 : 1 },
  };
}

const POLICY = policyOf(ASKED.map((folder) => recordOf({ job: 0, folder, passes: true, files: {} })));

function isGreen(state: State): boolean {
  const failures = state.runs.filter((run) => run.job === state.job && !run.passes);
  if (failures.some((run) => !run.isGated)) return false;
  const given = state.runs
    .filter((run) => ASKED.includes(run.folder) || failures.includes(run))
    .map((run, index) => ({
      path: `run ${index}`,
      record: recordOf(run),
      changed: changedSince(run, state).filter((file) => file === programIn(run.folder)),
      absent: [],
      repository: { changed: changedSince(run, state), namesTrackedFile: true },
      isLeftToGate: run.isGated && run.job === state.job,
    }));
  return decided(POLICY, EMPTY_BASELINE, given, '2027-01-01', jobOf(state.job)).answer === 'yes';
}

test('a job is green exactly when the rules say so', () => {
  const seen = new Set<string>();
  const agrees = fc.property(histories, (history) => {
    for (const state of statesOf(history)) {
      seen.add(outcomeOf(state));
      expect(isGreen(state), `job ${state.job}: ${outcomeOf(state)}`).toBe(outcomeOf(state) === 'green');
    }
  });
  fc.assert(agrees, { numRuns: 500 });
  expect(seen.size).toBe(4);
});
