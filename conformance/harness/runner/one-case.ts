/**
 * Runs one test case against the target to its final result. A case may need several trials, which three layers make. Each layer is a
 * function that returns a `TrialOutcome`, and changes nothing that other cases can see.
 *
 * 1. `runTrial` (`one-trial.ts`) makes one trial, and turns its checks and errors into a verdict.
 * 2. `runWithRetries` (`retries.ts`) repeats the trial with longer timeouts, if a slow machine could explain its failure.
 * 3. `runCase` repeats a case that has failed under `--power-loss` with less loss of data, to find the missing sync. Such a repetition is a
 *    *control run*, as in an experiment.
 *
 * For example, the target releases a reservation 2 s late, and the first trial fails. The second trial allows four times as long, and
 * passes. The case then passes, and the report gets a remark about the first trial.
 */
import type { CaseResult } from '../../../properties/results/result.ts';
import { blamed } from '../power/blame.ts';
import type { Control } from '../power/supply.ts';
import type { CaseContext, CaseSettings, RunnableCase, TrialOutcome } from './one-trial.ts';
import { type CaseSource, type OtherCases, runWithRetries } from './retries.ts';

export async function runCase(source: CaseSource, context: CaseContext, others: OtherCases): Promise<TrialOutcome> {
  const outcome = await runWithRetries(source, context, others);
  const { result, power, facts } = outcome;
  const { powerLoss } = context.settings;
  if (powerLoss === undefined || power === undefined || result.verdict.verdict !== 'failed') return outcome;

  // Each trial of a control run gets a new id, because a server that outlives a trial must not see the same ids twice.
  let controlTrials = 0;
  const makeControlCase = (): RunnableCase => ({ ...source.again(), id: `${result.id}-control-${++controlTrials}` });

  /** Only the result of a control run is used. What it has found out about the target is dropped. */
  const runControl = async (control: Control | 'unsupervised'): Promise<CaseResult> => {
    const controlSource = { first: makeControlCase(), again: makeControlCase };
    const controlContext = { ...context, settings: settingsOfControl(context.settings, control), facts };
    return (await runWithRetries(controlSource, controlContext, others)).result;
  };
  return { ...outcome, result: await blamed(result, power, powerLoss, runControl) };
}

/** An `unsupervised` control run has plain kills in place of power cuts. The transcript of a control run is never reported. */
function settingsOfControl(settings: CaseSettings, control: Control | 'unsupervised'): CaseSettings {
  const { powerLoss, onTranscript: _, ...plainSettings } = settings;
  return control === 'unsupervised' ? plainSettings : { ...plainSettings, powerLoss, control };
}
