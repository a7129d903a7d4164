/**
 * Judges a case whose clock has moved behind the *fence*, which keeps jobs that run early from data outside the test. The fence must neither blame right
 * hooks nor hide a bug.
 *
 * | The fence has            | and then the hooks                 | The run has                          |
 * | ------------------------ | ---------------------------------- | ------------------------------------ |
 * | ignored a change         | keep all rules                     | a line under `Not tested`            |
 * | refused a call           | keep all rules, or stop responding | `clock-not-moved:store`              |
 * | done either              | break a rule                       | `violated-behind-fence`              |
 * | kept the clock from more | do anything                        | `clock-not-moved:hooks`              |
 */
import type { Fence } from '../../harness/fence/fence.ts';
import { hasInterfered, ignoredText, violationBehindFence } from '../../harness/fence/verdicts.ts';
import { RerunRequest } from '../../harness/trial.ts';
import { CannotStart, NotApplicable } from '../../io/could-not-run.ts';
import type { HookFailure } from '../record/counterexample.ts';
import type { HooksClock } from '../time/hooks-clock.ts';
import { rerunOnOneProcess } from '../trial/one-process.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { NO_DEFINITE_RESPONSE } from './skipped-silence.ts';
import { gapWithoutFence, LONG_SKIPS_ADVICE, noteClockGap } from './time-skips.ts';

const REMEDY = `write into \`dataDir\` or into a store that the test starts, ${LONG_SKIPS_ADVICE}`;

/** A job that has met an error may have left its later work undone, such as a wrong sweep. */
function noteInterference(trial: HooksTrial, fence: Fence, hasStopped: boolean): void {
  const { refused, ignored } = fence;
  if (ignored.length > 0)
    trial.findings.gaps.add(
      'what the hooks do with files outside the test: while their clock was ahead, their changes there were ignored',
    );
  if (refused === undefined && !hasStopped) return;
  const what = refused === undefined ? ignoredText(fence) : `the hooks were kept from ${refused}`;
  const line = `all that holds and keys must outlast, since ${what}, which is outside the test, while the clock was ahead: ${REMEDY}`;
  noteClockGap(trial, { line, unmovedClock: 'store' });
}

/** Ends the case without a verdict. A case that had a clock only to shorten its waits is rerun in real time. */
function giveUp(trial: HooksTrial, why: string): never {
  trial.driver.accounts?.forgetFailedOpening();
  if (trial.runSetup.isClockForJobs)
    trial.rerun(why, { clock: 'real', isClockForJobs: false, resumesTime: false }, { isClockUnusable: true });
  trial.withdrawFailures();
  throw new NotApplicable(why);
}

/** Call this if the hooks have broken a rule. It returns if the case gets a retry with more time first, which raises `timeoutFactor`. */
function warnOfViolation(trial: HooksTrial, fence: Fence, failure: HookFailure, error: unknown): void {
  if (failure.mayBeLate && trial.timeoutFactor === 1) return;
  rerunOnOneProcess(trial, error);
  /** The trouble has come again on one process, so the replicas are not its cause. */
  trial.findings.troubleOnReplicas = undefined;
  trial.remarks.push(violationBehindFence(fence, `${trial.caseId}: ${failure.violation.saw}`, REMEDY));
  trial.withdrawFailures();
  throw new NotApplicable('the hooks broke a rule after the test had kept them from data outside it');
}

/** Judges the error that has ended the case. It returns normally if the fence cannot be the reason. */
function judgeErrorBehindFence(trial: HooksTrial, clock: HooksClock, fence: Fence, error: unknown): void {
  const { failure } = trial;
  if (clock.wasSkipCapped) {
    noteClockGap(trial, gapWithoutFence(fence));
    giveUp(trial, `no more time can be skipped, since ${fence.whyNot}`);
  }
  if (!hasInterfered(fence) || (failure === undefined && error instanceof RerunRequest)) return;
  const isOnlySilent = failure === undefined || NO_DEFINITE_RESPONSE.includes(failure.violation.code);
  const hasStopped =
    (fence.refused !== undefined && isOnlySilent) || (failure === undefined && error instanceof CannotStart);
  if (failure !== undefined && !hasStopped) warnOfViolation(trial, fence, failure, error);
  else noteInterference(trial, fence, hasStopped);
  if (hasStopped) giveUp(trial, `the hooks need ${fence.refused ?? fence.ignored[0]}, which is outside the test`);
}

/** Runs the case. `clock.wasSkipCapped` says that a skip has ended early, since nothing can fence these hooks. */
export async function judgedBehindFence(trial: HooksTrial, run: () => Promise<void>): Promise<void> {
  const { clock } = trial.driver.fixture;
  if (clock?.fence === undefined) return run();
  try {
    await run();
  } catch (error) {
    judgeErrorBehindFence(trial, clock, clock.fence, error);
    throw error;
  }
  if (clock.wasSkipCapped) noteClockGap(trial, gapWithoutFence(clock.fence));
  noteInterference(trial, clock.fence, trial.findings.hasStoppedInSkip && clock.fence.ignored.length > 0);
}
