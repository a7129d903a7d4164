/**
 * Finds out whether a violation needs a second replica of the vendor's service. If it does, the report blames what each process keeps in
 * its memory, and not the store.
 *
 * For example, two concurrent reserves overdraw an account. If the same race goes well once the service runs as one process, its lock is a
 * mutex. A violation that plain calls show on two replicas is repeated with those calls, and any other with its attempt.
 */
import { isTracePlain } from '../record/circumstances.ts';
import type { Counterexample } from '../record/counterexample.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { callsToRepeat, prepareControl, repeat, Twins } from './control-run.ts';
import { type Finding, passesOnOneReplica, triesUntilViolation } from './replica-evidence.ts';

/** The work of a control run. It resolves with false if it has not got to its pause point. */
type Work = () => Promise<boolean>;

async function findingOf(trial: HooksTrial, work: Work): Promise<Finding> {
  let hasReachedPoint = false;
  const { hasPassed, counterexamples } = await trial.verdict.runControl(async () => {
    await prepareControl(trial);
    hasReachedPoint = await work();
    await trial.money.compareAll();
  });
  if (counterexamples.length > 0) return 'a violation';
  return hasPassed && hasReachedPoint ? 'no violation' : 'nothing';
}

async function repeatCalls(trial: HooksTrial, { history, order }: Counterexample): Promise<true> {
  const twins = new Twins(trial);
  for (const called of callsToRepeat(history, order)) await repeat(trial, called, twins.of(called.order));
  return true;
}

/** The workers of two replicas may take the same job without any interruption. That is a matter of luck, which a repeat may not have. */
function mayBeRaceOfJobs({ jobs }: HooksTrial, { violation, history }: Counterexample): boolean {
  const mayBeOfJob = violation.moved === 'too much' || (violation.code === 'hooks/wrong-balance' && jobs.areKnown);
  return mayBeOfJob && isTracePlain(history) && !history.hasManyOrders;
}

/** Call this after `explainViolation`. It changes what a violation advises, and never whether there is one. */
export async function explainByReplicas(trial: HooksTrial): Promise<void> {
  const { verdict, driver } = trial;
  const { shown } = verdict;
  const process = driver.fixture.service?.process;
  if (shown === undefined || process === undefined || process.urls().length === 1) return;
  /** A broken invariant stays broken. */
  if (shown.violation.isOfInvariant === true || driver.fixture.problem !== undefined) return;
  const plainCalls: Work = () => repeatCalls(trial, shown);
  const showsInPlainCalls = mayBeRaceOfJobs(trial, shown) || (await findingOf(trial, plainCalls)) === 'a violation';
  const failingWork = showsInPlainCalls ? plainCalls : shown.order?.repeatAttempt;
  if (failingWork === undefined) return;
  const tries = showsInPlainCalls ? 1 : await triesUntilViolation(() => findingOf(trial, failingWork));
  if (tries === undefined) return;
  const { hasPassed: runsAlone } = await verdict.runControl(async () => void (await process.runAlone()));
  if (runsAlone && (await passesOnOneReplica(() => findingOf(trial, failingWork), tries))) verdict.blameReplicas();
}
