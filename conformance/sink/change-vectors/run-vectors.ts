/**
 * Runs the vectors of a change on a sink, each as a case of its own, with the runner of the sink suite. That runner returns only
 * verdicts, so each case leaves its outcome in a map. In real time, the runner retries a case with longer timeouts if the case throws
 * `NotReached` or makes no check. A case here throws to get such a retry, and makes one check that holds to avoid it.
 */

import type { CaseResult, ChangeVector, ChangeVectors } from '../../../properties/results/result.ts';
import { runSuite, type SuiteOptions } from '../../harness/runner/suite.ts';
import { CouldNotRun, NotJudged, NotReached } from '../../io/could-not-run.ts';
import type { SinkCase } from '../cases/steps/sink-case.ts';
import type { StepRunner } from '../cases/steps/step-runner.ts';
import { SINK } from '../role.ts';
import { type ObservedOutcome, observeOutcome } from './outcome.ts';
import { needsOf, type Script, ScriptRun } from './script.ts';

/** What was seen after one vector, or why nothing was. */
export type VectorRun = ObservedOutcome | { readonly whyNotJudged: string };

/** A sink that does nothing at all would have the right outcome in many vectors. So it first has to post in the plainest of runs. */
const PLAIN_COMMIT: Script = {
  position: 'any',
  steps: [{ do: 'prepare' }, { do: 'decide', value: 'COMMIT' }, { do: 'tell', value: 'COMMIT' }],
  quietAfterMs: 0,
};

const PLAIN_ID = 'plain-commit';
const idOf = (index: number): string => `vector-${index + 1}`;

/** Makes a case without clauses or monitors. Those of the suite describe the draft `reference`, from which the compared drafts may differ. */
const sinkCaseOf = (id: string, script: Script, steps: SinkCase['steps']): SinkCase => ({
  id,
  title: id === PLAIN_ID ? 'first a plain commit' : id.replace('-', ' '),
  hint: '',
  clauses: [],
  withoutMonitors: true,
  needs: needsOf(script),
  steps,
});

/** Runs one script. `mayBeLate` is true if the changed draft does not allow the outcome, and more time could give another outcome. */
type Attempt = (runner: StepRunner) => Promise<{ readonly observed: ObservedOutcome; readonly mayBeLate: boolean }>;

/** The message with which a case asks for a retry. `wasCutShort` tells by it that the case did come to an outcome. */
const UNEXPECTED = 'the outcome is none that B allows';

async function runAndObserve(runner: StepRunner, run: ScriptRun): Promise<ObservedOutcome> {
  await run.run();
  return observeOutcome(runner, run.child);
}

/** Throws `CouldNotRun` if the sink does not start, or if the harness has failed. */
export async function runVectors(vectors: ChangeVectors, options: SuiteOptions): Promise<readonly VectorRun[]> {
  // The key is the id of a case. The runner may repeat a case with more time, and the last run counts.
  const runs = new Map<string, VectorRun>();

  const caseOf = (id: string, script: Script, attempt: Attempt): SinkCase =>
    sinkCaseOf(id, script, async (runner) => {
      const { observed, mayBeLate } = await attempt(runner).catch((error: unknown) => {
        runs.set(id, { whyNotJudged: error instanceof Error ? error.message : String(error) });
        throw error;
      });
      runs.set(id, observed);
      if (mayBeLate) throw new NotReached(UNEXPECTED);
      runner.trial.check({ clause: 'CONTRACT-ANSWERS', ok: true, saw: 'it has answered every call' });
    });

  const afterPlainCommit: Attempt = async (runner) => {
    const observed = await runAndObserve(
      runner,
      new ScriptRun(runner, PLAIN_COMMIT, { ...vectors, addedTimersMs: [] }),
    );
    if (observed.outcome.child.startsWith('posted')) return { observed, mayBeLate: false };
    throw new NotReached('the sink has not posted after a prepare and a COMMIT. `finality test sink` says why');
  };

  const afterVector =
    (vector: ChangeVector): Attempt =>
    async (runner) => {
      // The runner takes the cases in order, so the plain commit has been run.
      const plain = runs.get(PLAIN_ID);
      if (plain !== undefined && 'whyNotJudged' in plain) throw new NotJudged(plain.whyNotJudged);
      const run = new ScriptRun(runner, vector, vectors);
      const observed = await runAndObserve(runner, run);
      const { child, log } = observed.outcome;
      const [, allowedAfterChange] = vector.allowed;
      const isExpected = allowedAfterChange.some((each) => each.child === child && each.log === log);
      return { observed, mayBeLate: !isExpected && !runner.trial.isFreeOfRealTime && !run.waitsInRealTime };
    };

  const cases = [
    caseOf(PLAIN_ID, PLAIN_COMMIT, afterPlainCommit),
    // A vector that `needs` a message which the wire contract lacks cannot be run.
    ...vectors.list.flatMap((vector, index) =>
      vector.needs === undefined ? [caseOf(idOf(index), vector, afterVector(vector))] : [],
    ),
  ];
  const result = await runSuite({ ...SINK, cases }, { ...options, only: cases.map(({ id }) => id) });
  for (const { verdict } of result.cases) {
    // A case that has only met a limit of the run leaves its vector unjudged.
    if (verdict.verdict !== 'could not run' || verdict.fault === 'limit') continue;
    const hasNeverStarted = result.sink === null;
    if (hasNeverStarted || verdict.fault === 'harness') throw new CouldNotRun(verdict.fault, verdict.why);
  }
  const runOf = (id: string): VectorRun => {
    const ofCase = result.cases.find((each) => each.id === id);
    const run = runs.get(id);
    const isStale = run !== undefined && 'outcome' in run && wasCutShort(ofCase);
    return run === undefined || isStale ? { whyNotJudged: whyNotRun(ofCase) } : run;
  };
  const plain = runOf(PLAIN_ID);
  return vectors.list.map(({ needs }, index) => {
    if (needs !== undefined) return { whyNotJudged: `the child of B sends ${needs}, which the wire lacks` };
    return 'whyNotJudged' in plain ? plain : runOf(idOf(index));
  });
}

/** Whether the last run of the case has come to no outcome, as when a retry is interrupted. The outcome of an earlier run then does not count. */
const wasCutShort = (result: CaseResult | undefined): boolean =>
  result !== undefined && 'why' in result.verdict && !result.verdict.why.includes(UNEXPECTED);

function whyNotRun(result: CaseResult | undefined): string {
  if (result !== undefined && 'why' in result.verdict) return result.verdict.why;
  // `saw` is the message of a failed check.
  return result?.failed[0]?.saw ?? 'it was not run';
}
