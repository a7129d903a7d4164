/**
 * By default the suite starts two processes (*replicas*) of the hooks or their service, although the user has not asked for them. If a case then goes
 * wrong, this file reruns it to find out whether the second process is the reason. `rerun-setups.ts` has the table of the stages: `alone` and `again`
 * repeat the failed attempt on one process and on two, and `all again` and `last` repeat the whole case on two and on one.
 *
 * `trial.rerun` throws, and so ends the trial. `trial.remark` adds a warning to the report. An *attempt* is one call that meets one interruption.
 */
import { RerunRequest, type Trial } from '../../harness/trial.ts';
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import type { AttemptId, CaseRunSetup } from '../fixture/case-run-setup.ts';
import type { HookFailure } from '../record/counterexample.ts';
import { RULE_OF_HOOK } from '../record/violation.ts';
import type { HooksSetup } from '../setup/setup.ts';
import type { HooksDriver } from './driver.ts';
import type { CaseFindings } from './findings.ts';
import { runSetupAfterPass, runSetupAfterTrouble, runSetupAt } from './rerun-setups.ts';

/** The parts of a trial that this file uses. */
interface TrialOnReplicas extends Pick<Trial, 'timeoutFactor' | 'remark'> {
  readonly caseId: string;
  readonly setup: HooksSetup;
  readonly runSetup: CaseRunSetup;
  readonly driver: HooksDriver;
  readonly failure: HookFailure | undefined;
  readonly findings: CaseFindings;
  readonly openAttempt: AttemptId | undefined;
  rerun(why: string, changes: Partial<CaseRunSetup>): never;
}

/** True if the trial has run more processes than the user has asked for. */
function hasDefaultReplicas({ driver, setup }: TrialOnReplicas): boolean {
  const [{ ofHooks, ofService }, { asked }] = [driver.fixture.replicas, setup.replicas];
  return ofHooks > asked.ofHooks || (ofService > asked.ofService && !driver.fixture.serviceControl.hasOnlyRunAlone);
}

/** A broken invariant stays broken, so a rerun would ignore it. Without concurrent calls, nothing speaks for the replicas as its cause. */
function hasBrokenInvariantAlone({ failure }: TrialOnReplicas): boolean {
  return (
    failure?.violation.isOfInvariant === true && failure.trace.calls.every(({ overlaps }) => overlaps.length === 0)
  );
}

/** Call this with the error that has ended a trial. It returns if the replicas cannot be the reason. */
export function rerunOnOneProcess(trial: TrialOnReplicas, error: unknown, { isOfStart = false } = {}): void {
  const { failure } = trial;
  const isPlannedEnd = failure === undefined && (error instanceof RerunRequest || error instanceof NotApplicable);
  /** With `onlyAttempt`, a rerun leaves out the other attempts, and so may end by an error that says nothing about the replicas. */
  const isErrorOfPartialRun = failure === undefined && !isOfStart && trial.runSetup.onlyAttempt !== undefined;
  if (isPlannedEnd || isErrorOfPartialRun || !hasDefaultReplicas(trial) || hasBrokenInvariantAlone(trial)) return;
  /** What a busy machine may have caused is first retried on the replicas with more time, which raises `timeoutFactor` above 1. */
  const mayBeLate = failure === undefined ? error instanceof NotReached : failure.mayBeLate;
  if (mayBeLate && trial.timeoutFactor === 1) return;
  const message = error instanceof Error ? error.message : String(error);
  const saw = failure?.violation.saw ?? trial.driver.fixture.withoutSecrets(message);
  trial.findings.troubleOnReplicas = { saw, isOfStart, rule: failure && RULE_OF_HOOK[failure.violation.hook] };
  trial.rerun(saw, isOfStart ? runSetupAt('last', undefined) : runSetupAfterTrouble(trial.runSetup, trial.openAttempt));
}

/** Call this if a trial has ended without a failure. It returns if that is the verdict of the case. */
export function rerunUnlessPassIsFinal(trial: TrialOnReplicas): void {
  const changes = runSetupAfterPass(trial.runSetup);
  if (changes === undefined) {
    warnOfReplicas(trial);
    return;
  }
  /** This run has made only one attempt, so what it has left out does not belong under `Not tested`. */
  if (trial.runSetup.onlyAttempt !== undefined) trial.findings.gaps.clear();
  trial.rerun('the failure of an earlier run has not come again', changes);
}

/** Gives the warning of the stage, if it has one. Call this once a trial has got past the point at which an earlier one may have gone wrong on the replicas. */
export function warnOfReplicas(trial: TrialOnReplicas): void {
  const { findings, caseId, setup } = trial;
  const trouble = findings.troubleOnReplicas;
  if (trouble === undefined) return;
  if (trial.runSetup.replicaStage === 'all again' && trouble.rule !== undefined) {
    const text = `${caseId} failed once, and passed when it was repeated with one process and with two: ${trouble.saw}`;
    trial.remark('violated-once', text, { subject: trouble.rule, rules: [trouble.rule] });
  }
  if (trial.runSetup.replicaStage !== 'last') return;
  findings.needsOneProcess = true;
  const what = trouble.isOfStart
    ? 'one process starts, and two do not'
    : `${caseId} fails with two processes, and not with one`;
  const advice = `This is a bug if production ever runs two processes, even during a deployment. To see its cause, ${setup.advice.howToSetReplicas(2)}. Only if production never runs two, ${setup.advice.howToSetReplicas(1)}`;
  trial.remark('needs-one-replica', `${what}: ${trouble.saw.replace(/\.$/, '')}. ${advice}`);
}
