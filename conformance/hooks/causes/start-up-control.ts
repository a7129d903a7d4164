/**
 * Finds out what the start-up routine of the vendor's service has done, if a violation needs a kill of that service. A kill has two
 * effects: the memory of the service is lost, and its start-up routine runs. The relays to its databases tell the two apart.
 *
 * For example, a late `reserve` succeeds after a kill, although its key was released. If the start has changed rows by `DELETE FROM holds`,
 * the report blames the start-up routine. If the start has changed nothing, the mark of the key was only in memory.
 *
 * A service that is killed between two calls has no such relays. A control run then repeats the calls and the kill behind relays.
 */
import { isKillOfService, type StartUpEvidence, startUpEvidenceOf } from '../record/circumstances.ts';
import type { Counterexample } from '../record/counterexample.ts';
import type { CallRecord, History } from '../record/history.ts';
import { isFailureOfCall } from '../record/violation.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { callsToRepeat, prepareControl, repeat, Twins } from './control-run.ts';

function callsAfterKill({ events }: History): readonly CallRecord[] {
  const afterKill = events.slice(events.findLastIndex(isKillOfService));
  return afterKill.flatMap((event) => (event.type === 'call' ? event.called : []));
}

/** Repeats only the calls of the failed order, so that the start finds no work of other orders. */
async function repeatBehindRelays(trial: HooksTrial, { history, order }: Counterexample): Promise<void> {
  const { driver } = trial;
  const twins = new Twins(trial);
  const calls = callsToRepeat(history, order).filter((called) => [order, order?.parent].includes(called.order));
  const after = callsAfterKill(history).filter((called) => calls.includes(called));
  const before = calls.filter((called) => !after.includes(called));
  await prepareControl(trial);
  await driver.fixture.serviceControl.restart(true);
  driver.beginTrace();
  for (const called of before) await repeat(trial, called, twins.of(called.order));
  await driver.killService();
  /** A client of the hooks may need some tries until it has connected again. */
  await trial.calls.untilDefinite('lookUp', driver.furtherOrder());
  for (const called of after) await repeat(trial, called, twins.of(called.order));
  await trial.money.compareAll();
}

/** Returns undefined unless the control run has failed too, since a start that has done no harm explains nothing. */
async function evidenceOfControl(trial: HooksTrial, original: Counterexample): Promise<StartUpEvidence | undefined> {
  const { driver, findings, verdict } = trial;
  const hasSqlStore = driver.fixture.stores.some(({ startUps }) => startUps !== undefined);
  if (!hasSqlStore || findings.whyServiceIsDirect !== null || original.violation.isOfInvariant === true)
    return undefined;
  const { counterexamples } = await verdict.runControl(() => repeatBehindRelays(trial, original));
  const [again] = counterexamples;
  const isSameSymptom = again !== undefined && isFailureOfCall(again.violation) === isFailureOfCall(original.violation);
  return isSameSymptom ? startUpEvidenceOf(again.history) : undefined;
}

/** Call this after `explainByReplicas`. It changes what a violation advises, and never whether there is one. */
export async function explainByStartUp(trial: HooksTrial): Promise<void> {
  const { verdict, driver } = trial;
  const { shown, circumstances } = verdict;
  if (shown === undefined || circumstances?.killed !== 'service' || circumstances.needs !== undefined) return;
  const needsControl = circumstances.after === 'restart' && driver.fixture.storesOfService.length === 0;
  const evidence = needsControl ? await evidenceOfControl(trial, shown) : startUpEvidenceOf(shown.history);
  if (evidence !== undefined) verdict.addStartUp(evidence);
}
