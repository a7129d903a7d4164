/**
 * A failure that comes after a wait need not have anything to do with that: `post` may round just that amount wrongly. So a control run repeats the calls at once.
 */

import { type HookFailure, withSimplerRun } from '../record/counterexample.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { callsToRepeat, Twins } from './twins.ts';

/**
 * Call this for a failure whose `circumstances.after` is `wait`. If the control run passes, the result has `control: 'passed'`, and the
 * report blames the wait. If the control run has the same violation, the result shows that simpler run.
 */
export async function explainByWait(trial: HooksTrial, failure: HookFailure): Promise<HookFailure> {
  const { circumstances, violation } = failure;
  const twins = new Twins(trial);
  const calls = callsToRepeat(failure);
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
