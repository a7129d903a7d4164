/**
 * Reports how a trial has ended, so that `rerun-setups.ts` can decide on a rerun, and gives the warnings that remain of earlier trials. `trial.endFor` throws
 * if there is a rerun. By default the suite starts two processes (*replicas*) of the hooks or their service, although the user has not asked for them.
 */
import { RerunRequest, type Trial } from '../../harness/trial.ts';
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import type { CaseRunSetup } from '../fixture/case-run-setup.ts';
import type { HookFailure } from '../record/counterexample.ts';
import { RULE_OF_HOOK } from '../record/violation.ts';
import type { HooksSetup } from '../setup/setup.ts';
import type { BackgroundJobs } from './background-jobs.ts';
import type { HooksDriver } from './driver.ts';
import type { CaseFindings } from './findings.ts';
import { type Doubt, doubtsAfter, rerunAfter, type TrialEnd } from './rerun-setups.ts';

/** The parts of a trial that this file uses. */
interface EndingTrial extends Pick<Trial, 'timeoutFactor' | 'remark'> {
  readonly caseId: string;
  readonly setup: HooksSetup;
  readonly runSetup: CaseRunSetup;
  readonly driver: HooksDriver;
  readonly jobs: BackgroundJobs;
  readonly failure: HookFailure | undefined;
  readonly findings: CaseFindings;
  readonly earlierEnds: readonly TrialEnd[];
  readonly makesAllAttempts: boolean;
  readonly hasMadeOnlyAttempt: boolean;
  endFor(end: TrialEnd): never;
}

/** True if the trial has run more processes than the user has asked for. */
function hasDefaultReplicas({ driver, setup }: EndingTrial): boolean {
  const [{ ofHooks, ofService }, { asked }] = [driver.fixture.replicas, setup.replicas];
  return ofHooks > asked.ofHooks || (ofService > asked.ofService && !driver.fixture.serviceControl.hasOnlyRunAlone);
}

/** A broken invariant stays broken, so a rerun would ignore it. Without concurrent calls, nothing speaks for the replicas as its cause. */
function hasBrokenInvariantAlone({ failure }: EndingTrial): boolean {
  return (
    failure?.violation.isOfInvariant === true && failure.trace.calls.every(({ overlaps }) => overlaps.length === 0)
  );
}

/** Call this with the error that has ended a trial. It returns if the replicas cannot be the reason. */
export function rerunOnOneProcess(trial: EndingTrial, error: unknown, { isOfStart = false } = {}): void {
  const { failure } = trial;
  const isPlannedEnd = failure === undefined && (error instanceof RerunRequest || error instanceof NotApplicable);
  /** With `onlyAttempt`, a rerun leaves out the other attempts, and so may end by an error that says nothing about the replicas. */
  const isErrorOfPartialRun = failure === undefined && !isOfStart && !trial.makesAllAttempts;
  if (isPlannedEnd || isErrorOfPartialRun || !hasDefaultReplicas(trial) || hasBrokenInvariantAlone(trial)) return;
  /** What a busy machine may have caused is first retried on the replicas with more time, which raises `timeoutFactor` above 1. */
  const mayBeLate = failure === undefined ? error instanceof NotReached : failure.mayBeLate;
  if (mayBeLate && trial.timeoutFactor === 1) return;
  const message = error instanceof Error ? error.message : String(error);
  const saw = failure?.violation.saw ?? trial.driver.fixture.withoutSecrets(message);
  const brokenRule = failure && RULE_OF_HOOK[failure.violation.hook];
  trial.endFor({ reason: isOfStart ? 'did not start on replicas' : 'went wrong on replicas', saw, brokenRule });
}

/** Call this if a trial has ended without a failure. It returns if that is the verdict of the case. */
export function rerunUnlessPassIsFinal(trial: EndingTrial): void {
  const { runSetup, earlierEnds, jobs } = trial;
  const isFirstTry = runSetup.replicaStage === undefined && runSetup.onlyAttempt === runSetup.namedAttempt;
  const end: TrialEnd =
    isFirstTry && runSetup.namedAttempt !== undefined && !trial.hasMadeOnlyAttempt
      ? { reason: 'missed the named attempt', saw: runSetup.namedAttempt }
      : { reason: 'passed', saw: 'the failure of an earlier run has not come again' };
  if (rerunAfter(runSetup, end) !== undefined) {
    /** What a run of one attempt has left out does not belong under `Not tested`. */
    if (!trial.makesAllAttempts) trial.findings.gaps.clear();
    trial.endFor(end);
  }
  for (const doubt of doubtsAfter(earlierEnds, runSetup, jobs.areKnown)) report(trial, doubt);
}

/** Call this once the hooks have started, and before the case can fail. It reports the doubts that no verdict would remove. */
export function reportDoubtsOfStart(trial: EndingTrial): void {
  const isOfStart = ({ reason }: TrialEnd): boolean =>
    reason === 'did not start on replicas' || reason === 'missed the named attempt';
  for (const doubt of doubtsAfter(trial.earlierEnds.filter(isOfStart), trial.runSetup, false)) report(trial, doubt);
}

function warnOfReplicas(trial: EndingTrial, { reason, saw }: TrialEnd): void {
  const { findings, caseId, setup } = trial;
  findings.needsOneProcess = true;
  const what =
    reason === 'did not start on replicas'
      ? 'one process starts, and two do not'
      : `${caseId} fails with two processes, and not with one`;
  const advice = `This is a bug if production ever runs two processes, even during a deployment. To see its cause, ${setup.advice.howToSetReplicas(2)}. Only if production never runs two, ${setup.advice.howToSetReplicas(1)}`;
  trial.remark('needs-one-replica', `${what}: ${saw.replace(/\.$/, '')}. ${advice}`);
}

function report(trial: EndingTrial, { id, end }: Doubt): void {
  const { caseId } = trial;
  const { saw, brokenRule = '' } = end;
  const reports: Record<Doubt['id'], () => unknown> = {
    'needs-one-replica': () => warnOfReplicas(trial, end),
    'violated-once': () =>
      trial.remark(
        'violated-once',
        `${caseId} failed once, and passed when it was repeated with one process and with two: ${saw}`,
        {
          subject: brokenRule,
          rules: [brokenRule],
        },
      ),
    'failed-on-moved-clock': () =>
      trial.remark(
        'failed-on-moved-clock',
        `${caseId} failed with the clock of the hooks some seconds ahead, and then passed in real time. That is a bug which does not show in every run, unless the hooks may rely on clocks that agree: ${saw}`,
        { subject: caseId },
      ),
    'money-missing-once': () =>
      trial.remark(
        'money-missing-once',
        `after a fault in a store, an account ${saw}. A second run of the case did not show that again, and found no job that moves the money later`,
      ),
    'attempt-not-found': () =>
      trial.remark(
        'attempt-not-found',
        `the call no longer takes the step of ${caseId}.${saw}, so all of ${caseId} was run in its place`,
      ),
    gap: () =>
      trial.findings.gaps.add(
        `hooks whose clock is some seconds ahead of their servers, since ${caseId} has passed only in real time: if clocks may differ so in production, look into this failure: ${saw}`,
      ),
  };
  reports[id]();
}
