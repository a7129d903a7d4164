/** The decision of the gate against the model. What git and the store would say is taken from the model here. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decideGate, EMPTY_BASELINE, policyOf, type RunRecord } from '../../reports/index.ts';
import { objectionsToRun } from '../../reports/policy/single-run.ts';
import { runsOf } from '../level.ts';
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

const ENDINGS = {
  passes: { verdict: 'held', conclusion: 'held', exitCode: 0 },
  fails: { verdict: 'violated', conclusion: 'violated', exitCode: 1 },
  'cannot run': { verdict: 'not judged', conclusion: 'inconclusive', exitCode: 3 },
} as const;

function recordOf({ job, folder, result, files }: Omit<Run, 'told' | 'passes'>): RunRecord {
  const code = { commit: null, tree: JSON.stringify(files), changes: [] };
  const { verdict, ...end } = ENDINGS[result];
  const tested = { artifact: null, files: [], build: 'files', plan: {}, shard: null } as const;
  return {
    header: { kind: 'conformance', release: '0.8.0', job: jobOf(job), folder, code, ...tested },
    units: [],
    about: [{ name: 'target', value: 'stdio:python3 sink.py' }],
    checks: [{ suite: 'cases', subject: 'sink', name: 'a case', required: true, verdict, why: '', shows: [] }],
    end,
  };
}

const POLICY = policyOf(ASKED.map((folder) => recordOf({ job: 0, folder, result: 'passes', files: {} })));

function isGreen(state: State): boolean {
  const failures = state.runs.filter((run) => run.job === state.job && !run.passes);
  if (state.hasFailedStep) return false;
  const given = state.runs
    .filter((run) => ASKED.includes(run.folder) || failures.includes(run))
    .map((run, index) => ({
      path: `run ${index}`,
      record: recordOf(run),
      changed: changedSince(run, state).filter((file) => file === programIn(run.folder)),
      absent: [],
      repository: { changed: changedSince(run, state), namesTrackedFile: true },
      isLeftToGate: run.told !== 'nothing' && run.job === state.job,
    }));
  return decideGate(POLICY, EMPTY_BASELINE, given, '2027-01-01', jobOf(state.job)).answer === 'yes';
}

test('a job is green exactly when the rules say so', async () => {
  const seen = new Set<string>();
  const agrees = fc.property(histories, (history) => {
    for (const state of statesOf(history)) {
      seen.add(outcomeOf(state));
      expect(isGreen(state), `job ${state.job}: ${outcomeOf(state)}`).toBe(outcomeOf(state) === 'green');
    }
  });
  await fc.assert(agrees, { numRuns: runsOf(400) });
  expect(seen.size).toBe(4);
});

test('tests that are given the policy put no failure into a cache, and fail the job that a rerun must repeat', async () => {
  const terms = { evidence: POLICY.evidence, baseline: EMPTY_BASELINE, today: '2027-01-01' };
  const succeeds = (run: Run) => objectionsToRun(recordOf(run), terms).length === 0;
  const seen = new Set<string>();
  const holds = fc.property(histories, (history) => {
    const withPolicy = history.map((job) => ({ ...job, told: 'the policy' as const }));
    for (const state of statesOf(withPolicy, succeeds)) {
      expect(state.restored.filter((run) => !run.passes)).toEqual([]);
      expect(state.hasFailedStep).toBe(outcomeOf(state) === 'a test of this job has failed');
      if (state.restored.length > 0) seen.add('a hit of the cache');
      if (state.isRerun) seen.add(isGreen(state) ? 'a green rerun' : 'a red rerun');
    }
  });
  await fc.assert(holds, { numRuns: runsOf(100) });
  expect(seen.size).toBe(3);
});
