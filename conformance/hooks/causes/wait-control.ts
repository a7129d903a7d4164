/**
 * A failure that comes after a wait, or among many orders, need not have anything to do with those: `post` may round just that amount
 * wrongly. So a control run repeats the calls at once, and of many orders only those of the failed one.
 */

import { type HookFailure, withSimplerRun } from '../record/counterexample.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { callsToRepeat, Twins } from './twins.ts';

/**
 * Call this for a failure whose `circumstances.after` is `wait` or `many orders`. If the control run passes, the result has `control: 'passed'`, and the
 * report blames the wait or the number of orders. If the control run has the same violation, the result shows that simpler run.
 */
export async function explainByWaitOrVolume(trial: HooksTrial, failure: HookFailure): Promise<HookFailure> {
  const { circumstances, violation, order } = failure;
  const twins = new Twins(trial);
  const calls = callsToRepeat(failure).filter((called) => circumstances.after === 'wait' || called.order === order);
  const { hasPassed, counterexamples } = await trial.controlRun(async () => {
    trial.driver.beginTrace();
    await twins.repeat(calls);
    await trial.money.compareAll();
  });
  /** Without the wait, no hold has expired, so the calls may be wrong in other ways that prove nothing. */
  const simpler = counterexamples.find(
    (each) => each.violation.hook === violation.hook && each.violation.code === violation.code,
  );
  const explained = simpler === undefined ? failure : withSimplerRun(failure, simpler);
  await twins.releaseHolds();
  return hasPassed && calls.length > 0
    ? { ...failure, circumstances: { ...circumstances, control: 'passed' } }
    : explained;
}
