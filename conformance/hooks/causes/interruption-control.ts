/**
 * Before a report blames an interruption, a control run repeats the same calls without it, in hooks that have just started.
 *
 * For example, a case finds two payments after a concurrent copy of `post`. If the control run, which sends the two posts in a row, finds one
 * payment, the report blames the race. If it finds two as well, the hooks are not idempotent at all, and the report shows that simpler run.
 * If the control run cannot be made, the report has no `Cause`.
 */

import { hookFor } from '../../kit/sink/hooks.ts';
import { circumstancesOfInterruption } from '../record/circumstances.ts';
import { type HookFailure, withSimplerRun } from '../record/counterexample.ts';
import type { Order } from '../record/facts.ts';
import { NamesOfOrders } from '../record/names.ts';
import { statementStepsOf } from '../record/statement-steps.ts';
import { traceOf } from '../record/trace.ts';
import { hasDefiniteOutcome, retryUntil } from '../trial/retried.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { callsToRepeat, Twins } from './twins.ts';

/** Restarts the hooks, and waits until they respond. It throws if they do not, as when the interruption has left a lock on all their books. */
async function startAnew({ driver, canKill, freeFunds }: HooksTrial): Promise<void> {
  if (canKill) await driver.kill();
  const order = driver.newOrder();
  const called = await retryUntil(() => driver.call('lookUp', order), hasDefiniteOutcome);
  if (!hasDefiniteOutcome(called)) throw new Error('the hooks give no definite response');
  /** If the case measures the free funds, it measures them anew. */
  await freeFunds?.measureAnew();
}

function withInterruptionBlamed(failure: HookFailure): HookFailure {
  const { trace, violation, order } = failure;
  return { ...failure, circumstances: circumstancesOfInterruption(trace, violation.hook, order) };
}

/** A control run lets a duplicate stay unclear. If the failure is that very response of that hook, the hook gives it without the interruption too. */
function isUnclearAgain({ driver }: HooksTrial, { violation }: HookFailure, twins: Twins): boolean {
  if (violation.code !== 'hooks/throws' && violation.code !== 'hooks/never-clear') return false;
  const lastCallOf = (twin: Order) =>
    driver.history.calls.findLast(({ hook, order }) => order === twin && hookFor(hook, twin.call) === violation.hook);
  return twins.all.some((twin) => lastCallOf(twin)?.outcome === 'unknown');
}

/** Returns the failure with the interruption as its cause if the control run passes, and with the simpler run if that fails too. */
export async function explainByInterruption(trial: HooksTrial, failure: HookFailure): Promise<HookFailure> {
  const twins = new Twins(trial);
  const { hasPassed, counterexamples } = await trial.controlRun(async () => {
    await startAnew(trial);
    trial.driver.beginTrace();
    await twins.repeat(callsToRepeat(failure));
    await trial.money.compareAll();
  });
  const simpler = counterexamples.find(({ order }) => twins.all.some((twin) => twin === order));
  const ofFailedControl = simpler === undefined ? failure : withSimplerRun(failure, simpler);
  const blamesInterruption = hasPassed && !isUnclearAgain(trial, failure, twins);
  trial.driver.fixture.collectStatements();
  const ofControl = traceOf(trial.driver.history);
  const control = statementStepsOf(ofControl, new NamesOfOrders(ofControl.orders));
  /** The releases come last, since the cause depends on the phases of the twins. */
  await twins.releaseHolds();
  return blamesInterruption ? { ...withInterruptionBlamed(failure), control } : ofFailedControl;
}
