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
import type { Failure } from '../record/counterexample.ts';
import type { CallRecord } from '../record/facts.ts';
import type { Trace } from '../record/trace.ts';
import { isFailureOfCall } from '../record/violation.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { callsToRepeat, Twins } from './twins.ts';

function callsAfterKill({ events }: Trace): readonly CallRecord[] {
  const afterKill = events.slice(events.findLastIndex(isKillOfService));
  return afterKill.flatMap((event) => (event.type === 'call' ? event.called : []));
}

/** Repeats only the calls of the failed order, so that the start finds no work of other orders. */
async function repeatBehindRelays(trial: HooksTrial, failure: Failure): Promise<void> {
  const { driver } = trial;
  const { trace, order } = failure;
  const twins = new Twins(trial);
  const calls = callsToRepeat(failure).filter((called) => [order, order?.parent].includes(called.order));
  const after = callsAfterKill(trace).filter((called) => calls.includes(called));
  await driver.fixture.serviceControl.restart({ isRelayed: true });
  driver.beginTrace();
  await twins.repeat(calls.filter((called) => !after.includes(called)));
  await driver.killService();
  /** A client of the hooks may need some tries until it has connected again. */
  await trial.calls.untilDefinite('lookUp', driver.furtherOrder());
  await twins.repeat(after);
  await trial.money.compareAll();
}

/** Returns undefined unless the control run has failed too, since a start that has done no harm explains nothing. */
async function evidenceOfControl(trial: HooksTrial, failure: Failure): Promise<StartUpEvidence | undefined> {
  const { driver, findings } = trial;
  const hasSqlStore = driver.fixture.stores.some(({ startUps }) => startUps !== undefined);
  if (!hasSqlStore || findings.whyServiceIsDirect !== null || failure.violation.isOfInvariant === true)
    return undefined;
  const [again] = (await trial.controlRun(() => repeatBehindRelays(trial, failure))).counterexamples;
  /** The repeated calls may show the same bug by another code, so only the kind of the violation must be equal. */
  const isSameSymptom = again !== undefined && isFailureOfCall(again.violation) === isFailureOfCall(failure.violation);
  return isSameSymptom ? startUpEvidenceOf(again.trace) : undefined;
}

export async function explainByStartUp(trial: HooksTrial, failure: Failure): Promise<Failure> {
  const { violation, circumstances } = failure;
  if (circumstances.killed !== 'service' || circumstances.needs !== undefined) return failure;
  const needsControl = circumstances.after === 'restart' && trial.driver.fixture.storesOfService.length === 0;
  const evidence = needsControl ? await evidenceOfControl(trial, failure) : startUpEvidenceOf(failure.trace);
  if (evidence === undefined) return failure;
  const { startUp, statement } = evidence;
  const change = `At its start, the service ${startUp} by "${statement}", which no call and no job has sent.`;
  const saw = statement === undefined ? violation.saw : `${violation.saw} ${change}`;
  return { ...failure, violation: { ...violation, saw }, circumstances: { ...circumstances, startUp } };
}
