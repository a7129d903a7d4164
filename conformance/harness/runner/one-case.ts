/**
 * Runs one test case against the target to its final result. A case may need several trials, which five layers make. Each layer is a
 * function that returns a `TrialOutcome`, and changes nothing that other cases can see.
 *
 * 1. `runTrial` (`one-trial.ts`) makes one trial, and turns its checks and errors into a verdict.
 * 2. `runWithReruns` (`reruns.ts`) repeats the trial with another set-up, if the trial asks for that.
 * 3. `runWithRetries` (`retries.ts`) repeats that with longer timeouts, if a slow machine could explain its failure.
 * 4. `runWithControls` repeats a case that has failed after a power cut with less loss of data, to find the missing sync. Such a repetition
 *    is a *control run*, as in an experiment.
 * 5. `runCase` repeats a passed case of crashes with power cuts in place of its kills.
 *
 * For example, the target releases a reservation 2 s late, and the first trial fails. The second trial allows four times as long, and
 * passes. The case then passes, and the report gets a remark about the first trial.
 *
 * The *supervisor* is the C program that intercepts the target's writes and syncs, so that a power cut can drop what was not synced.
 */
import type { CaseResult } from '../../../properties/results/result.ts';
import { explainPowerFailure } from '../power/blame.ts';
import { PowerCoverage } from '../power/coverage.ts';
import { defaultPowerLossFor, powerNotCutRemark } from '../power/run.ts';
import type { ReplayControl } from '../power/supply.ts';
import type { CaseContext, CaseSettings, RunnableCase, TrialOutcome } from './one-trial.ts';
import type { CaseSource } from './reruns.ts';
import { type OtherCases, runWithRetries } from './retries.ts';
import { mergeFacts } from './target-facts.ts';

export async function runCase(source: CaseSource, context: CaseContext, others: OtherCases): Promise<TrialOutcome> {
  const outcome = await runWithControls(source, context, others);
  const { powerLoss, skipsPowerCut = false } = context.settings;
  const hasPassed = outcome.result.verdict.verdict === 'passed';
  const getsPowerCut = hasPassed && outcome.hasWrittenFiles && powerLoss === undefined && !skipsPowerCut;
  return getsPowerCut ? runWithPowerCuts(source, context, others, outcome) : outcome;
}

/**
 * Repeats a passed case with the default power cuts. The user has not asked for them, so if they cannot test anything, the case keeps its pass and `Not
 * tested` says why.
 */
async function runWithPowerCuts(
  source: CaseSource,
  context: CaseContext,
  others: OtherCases,
  passed: TrialOutcome,
): Promise<TrialOutcome> {
  const passWithoutPowerCut = (whyNoPowerCut: string, facts = passed.facts): TrialOutcome => ({
    ...passed,
    facts: mergeFacts(facts, { whyNoPowerCut }),
  });
  // `PowerCoverage` records what the cuts have tested. `isOfMachine` says that this machine, and not the target, rules the cuts out.
  const coverage = new PowerCoverage();
  const powerLoss = defaultPowerLossFor(context.settings.target, coverage);
  if ('whyNot' in powerLoss) {
    const remarks = powerLoss.isOfMachine ? [powerNotCutRemark(powerLoss.whyNot)] : [];
    return passWithoutPowerCut(powerLoss.whyNot, mergeFacts(passed.facts, { remarks }));
  }

  const again = { first: source.again(), again: () => source.again() };
  const settings = { ...context.settings, powerLoss };
  const cut = await runWithControls(again, { ...context, settings, facts: passed.facts, previous: passed }, others);
  const { verdict, failed } = cut.result;
  const wasCut = (cut.power?.cuts.length ?? 0) > 0;
  if (verdict.verdict === 'failed' && wasCut) return { ...cut, facts: mergeFacts(cut.facts, { hasCutPower: true }) };
  if (settings.signal?.aborted === true) return cut;
  const facts = mergeFacts(passed.facts, { remarks: cut.facts.remarks });
  if (verdict.verdict === 'failed')
    return passWithoutPowerCut(`the target does not work under the supervisor: ${failed[0]?.saw}`);
  const whyNot = verdict.verdict === 'passed' ? coverage.whyUntested : verdict.why;
  return whyNot === null
    ? { ...passed, facts: mergeFacts(facts, { hasCutPower: true }) }
    : passWithoutPowerCut(whyNot, facts);
}

async function runWithControls(source: CaseSource, context: CaseContext, others: OtherCases): Promise<TrialOutcome> {
  const outcome = await runWithRetries(source, context, others);
  const { result, power, facts } = outcome;
  const { powerLoss } = context.settings;
  if (powerLoss === undefined || power === undefined || result.verdict.verdict !== 'failed') return outcome;

  // Each trial of a control run gets a new id, because a server that outlives a trial must not see the same ids twice.
  let controlTrials = 0;
  const makeControlCase = (): RunnableCase => {
    const testCase = source.again();
    /** The role finds the steps of a case by the id of the whole case. */
    return { ...testCase, id: `${testCase.id}-control-${++controlTrials}`, partOf: testCase.partOf ?? testCase.id };
  };

  /** Only the result of a control run is used. What it has found out about the target is dropped. */
  const runControl = async (control: ReplayControl | 'unsupervised'): Promise<CaseResult> => {
    const controlSource = { first: makeControlCase(), again: makeControlCase };
    const controlContext = { ...context, settings: settingsOfControl(context.settings, control), facts };
    return (await runWithRetries(controlSource, controlContext, others)).result;
  };
  return { ...outcome, result: await explainPowerFailure(result, power, powerLoss, runControl) };
}

/** An `unsupervised` control run has plain kills in place of power cuts. The transcript of a control run is never reported. */
function settingsOfControl(settings: CaseSettings, control: ReplayControl | 'unsupervised'): CaseSettings {
  const { powerLoss, onTranscript: _, ...plainSettings } = settings;
  return control === 'unsupervised' ? plainSettings : { ...plainSettings, powerLoss, control };
}
