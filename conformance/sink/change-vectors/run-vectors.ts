/** Runs the vectors of a change on a sink, each as a case of its own, with the runner of the sink suite. */

import type { CaseResult, ChangeVector, ChangeVectors } from '../../../properties/results/result.ts';
import { runSuite, type SuiteOptions } from '../../harness/runner/suite.ts';
import { CouldNotRun, NotJudged, NotReached } from '../../io/could-not-run.ts';
import type { SinkCase } from '../cases/steps/sink-case.ts';
import type { StepRunner } from '../cases/steps/step-runner.ts';
import { SINK } from '../role.ts';
import { type Sighting, sightingOf } from './outcome.ts';
import { needsOf, type Script, ScriptRun } from './script.ts';

/** What was seen after one vector, or why nothing was. */
export type VectorRun = Sighting | { readonly whyNotJudged: string };

/** A sink that does nothing at all would have the right outcome in many vectors. So it first has to post in the plainest of runs. */
const PLAIN_COMMIT: Script = {
  position: 'any',
  steps: [{ do: 'prepare' }, { do: 'decide', value: 'COMMIT' }, { do: 'tell', value: 'COMMIT' }],
  quietAfterMs: 0,
};

const PLAIN_ID = 'plain-commit';
const idOf = (index: number): string => `vector-${index + 1}`;

/** No clause judges these cases, because the suite's clauses are those of `reference`. */
const rowOf = (id: string, script: Script, steps: SinkCase['steps']): SinkCase => ({
  id,
  title: id === PLAIN_ID ? 'first a plain commit' : id.replace('-', ' '),
  hint: '',
  clauses: [],
  withoutMonitors: true,
  needs: needsOf(script),
  steps,
});

/** Runs one script. `mayBeLate`: the changed draft does not allow the outcome, and more time could give another. */
type Look = (runner: StepRunner) => Promise<{ readonly sighting: Sighting; readonly mayBeLate: boolean }>;

const UNEXPECTED = 'the outcome is none that B allows';

async function sightingAfter(runner: StepRunner, run: ScriptRun): Promise<Sighting> {
  await run.run();
  return sightingOf(runner, run.child);
}

/** Throws `CouldNotRun` if the sink does not start, or if the harness has failed. */
export async function runVectors(vectors: ChangeVectors, options: SuiteOptions): Promise<readonly VectorRun[]> {
  /** By the id of a case. The runner may repeat a case with more time, and the last run counts. */
  const runs = new Map<string, VectorRun>();

  const caseOf = (id: string, script: Script, look: Look): SinkCase =>
    rowOf(id, script, async (runner) => {
      const { sighting, mayBeLate } = await look(runner).catch((error: unknown) => {
        runs.set(id, { whyNotJudged: error instanceof Error ? error.message : String(error) });
        throw error;
      });
      runs.set(id, sighting);
      /** The runner then repeats the case with more time. */
      if (mayBeLate) throw new NotReached(UNEXPECTED);
      /** A case without a check would be repeated too. */
      runner.trial.check({ clause: 'CONTRACT-ANSWERS', ok: true, saw: 'it has answered every call' });
    });

  const afterPlainCommit: Look = async (runner) => {
    const sighting = await sightingAfter(
      runner,
      new ScriptRun(runner, PLAIN_COMMIT, { ...vectors, addedTimersMs: [] }),
    );
    if (sighting.outcome.child.startsWith('posted')) return { sighting, mayBeLate: false };
    throw new NotReached('the sink has not posted after a prepare and a COMMIT. `finality test sink` says why');
  };

  const afterVector =
    (vector: ChangeVector): Look =>
    async (runner) => {
      const plain = runs.get(PLAIN_ID);
      if (plain !== undefined && 'whyNotJudged' in plain) throw new NotJudged(plain.whyNotJudged);
      const run = new ScriptRun(runner, vector, vectors);
      const sighting = await sightingAfter(runner, run);
      const { child, log } = sighting.outcome;
      const isExpected = vector.allowed[1].some((each) => each.child === child && each.log === log);
      return { sighting, mayBeLate: !isExpected && !runner.trial.isFreeOfRealTime && !run.waitsInRealTime };
    };

  const cases = [
    caseOf(PLAIN_ID, PLAIN_COMMIT, afterPlainCommit),
    ...vectors.list.flatMap((vector, index) =>
      vector.needs === undefined ? [caseOf(idOf(index), vector, afterVector(vector))] : [],
    ),
  ];
  const result = await runSuite({ ...SINK, cases }, { ...options, only: cases.map(({ id }) => id) });
  for (const { verdict } of result.cases) {
    const isStuck = verdict.verdict === 'could not run' && verdict.fault !== 'limit';
    if (isStuck && (result.sink === null || verdict.fault === 'harness'))
      throw new CouldNotRun(verdict.fault, verdict.why);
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

/** The last run of the case did not come to an outcome, as when a repetition is interrupted. The outcome of an earlier run does not count. */
const wasCutShort = (result: CaseResult | undefined): boolean =>
  result !== undefined && 'why' in result.verdict && !result.verdict.why.includes(UNEXPECTED);

function whyNotRun(result: CaseResult | undefined): string {
  if (result !== undefined && 'why' in result.verdict) return result.verdict.why;
  return result?.failed[0]?.saw ?? 'it was not run';
}
