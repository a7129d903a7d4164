/**
 * Repeats a case until its set-up fits. A trial may find that it needs another set-up, such as a clock that it can move, and then throws `RerunRequest`. The
 * next trial gets that set-up and the same timeouts. No set-up is tried twice, so the loop ends.
 */
import { isDeepStrictEqual } from 'node:util';
import { type CaseContext, type RunnableCase, runTrial, type TrialOutcome } from './one-trial.ts';

/** A generated schedule needs a fresh fault injector for each trial, so each further trial gets its case from `again`. */
export interface CaseSource {
  readonly first: RunnableCase;
  again(): RunnableCase;
}

export async function runWithReruns(source: CaseSource, context: CaseContext): Promise<TrialOutcome> {
  const { reuse, ...settings } = context.settings;
  let outcome = await runTrial(source.first, context);
  const tried: object[] = [];
  while (outcome.rerun !== undefined) {
    const { nextSetup, endedSetup } = outcome.rerun;
    tried.push(endedSetup);
    if (tried.some((each) => isDeepStrictEqual(each, nextSetup))) break;
    await reuse?.end();
    outcome = await runTrial(source.again(), {
      ...context,
      settings,
      facts: outcome.facts,
      previous: outcome,
      runSetup: nextSetup,
    });
  }
  return outcome;
}
