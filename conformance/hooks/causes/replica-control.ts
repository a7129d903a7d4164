/**
 * Finds out whether a violation needs a second replica of the vendor's service. If it does, the report blames what each process keeps in
 * its memory, and not the store.
 *
 * For example, two concurrent reserves overdraw an account. If the same race goes well once the service runs as one process, its lock is a
 * mutex. A violation that plain calls show on two replicas is repeated with those calls, and any other with its attempt.
 */

import { isAmongManyOrders, isTracePlain } from '../record/circumstances.ts';
import type { HookCounterexample, HookFailure } from '../record/counterexample.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { type ControlFinding, passesOnOneReplica, triesUntilViolation } from './replica-evidence.ts';
import { callsToRepeat, Twins } from './twins.ts';

/** The work of a control run. It resolves with false if it has not got to its pause point. */
type Work = () => Promise<boolean>;

/** Makes the work a control run, and returns what that run has shown. */
async function findingOf(trial: HooksTrial, work: Work): Promise<ControlFinding> {
  let hasReachedPoint = false;
  const { hasPassed, counterexamples } = await trial.controlRun(async () => {
    hasReachedPoint = await work();
    await trial.money.compareAll();
  });
  if (counterexamples.length > 0) return 'a violation';
  return hasPassed && hasReachedPoint ? 'no violation' : 'nothing';
}

/** The workers of two replicas may take the same job without any interruption. That is a matter of luck, which a repeat may not have. */
function mayBeRaceOfJobs({ jobs }: HooksTrial, { violation, trace, order }: HookCounterexample): boolean {
  /** `moved` says whether too much or too little money has moved. `jobs.areKnown` is true once a background job was seen to move money. */
  const mayBeOfJob = violation.moved === 'too much' || (violation.code === 'hooks/wrong-balance' && jobs.areKnown);
  return mayBeOfJob && isTracePlain(trace) && !isAmongManyOrders(trace, order);
}

/** Returns the failure with `needs: 'another replica'` if it comes again on two replicas and not on one. Otherwise it returns the failure unchanged. */
export async function explainByReplicas(trial: HooksTrial, failure: HookFailure): Promise<HookFailure> {
  const { fixture } = trial.driver;
  const process = fixture.service?.process;
  const hasReplicas = process !== undefined && process.urls().length > 1;
  if (!hasReplicas || failure.violation.isOfInvariant === true || fixture.problem !== undefined) return failure;
  /** A crowd (many concurrent calls) goes to one process, and the death of one replica needs a second replica anyway. */
  if (failure.circumstances.after === 'crowd' || failure.circumstances.killed === 'one replica') return failure;
  const plainCalls: Work = () => new Twins(trial).repeat(callsToRepeat(failure)).then(() => true);
  const showsInPlainCalls = mayBeRaceOfJobs(trial, failure) || (await findingOf(trial, plainCalls)) === 'a violation';
  const failingWork = showsInPlainCalls ? plainCalls : failure.order && trial.repeatsOfAttempts.get(failure.order);
  if (failingWork === undefined) return failure;
  const tries = showsInPlainCalls ? 1 : await triesUntilViolation(() => findingOf(trial, failingWork));
  if (tries === undefined) return failure;
  const { hasPassed: runsAlone } = await trial.controlRun(() => process.runAlone());
  const needsReplicas = runsAlone && (await passesOnOneReplica(() => findingOf(trial, failingWork), tries));
  return needsReplicas
    ? { ...failure, circumstances: { ...failure.circumstances, needs: 'another replica' } }
    : failure;
}
