/**
 * Lets weeks pass on the system clock of the sink's own processes, while the virtual clock stands still. That finds a sink that releases by a timer
 * of its own, such as a clean-up job. While that clock is ahead, a *fence* keeps the sink from files and servers outside the test. `processClock.giveUp`
 * records why the clock cannot be moved, and `whyNot` returns that reason. `trial.remarks` are the warnings and notes of the report.
 */
import type { ProcessClock } from '../../../harness/process/process-clock.ts';
import { NotApplicable, UnansweredCall } from '../../../io/could-not-run.ts';
import type { Trial } from '../../trial.ts';
import type { CaseStep, CaseSteps } from './step-runner.ts';
import { DAY_MS } from './time.ts';

export const SKIPPED_DAYS = 32;

/** Adds a warning to the report that this test was not possible. */
function warn(trial: Trial, why: string): void {
  const text = `the suite could not test a release by a timer of the sink's own process, since ${why}`;
  trial.remark('clock-not-moved', text, { subject: 'sink' });
}

/** Ends the case with a warning in place of its failure, if the fence may have caused that failure. */
function excuseFailure(trial: Trial, clock: ProcessClock): void {
  const [failure] = trial.failures;
  const verdict = clock.verdictBehindFence(failure && `${failure.clause}: ${failure.saw}`);
  if (verdict.is !== 'doubtful') return;
  trial.remarks.push(verdict.warning);
  trial.withdrawFailures();
  throw new NotApplicable('the sink broke a rule after the test had kept it from data outside the test');
}

/** For a sink without a clock that the suite can move, returns why the test is missing. Returns undefined if weeks could not change what it does. */
function whyWeeksAreMissed({ realTimeWatch, options: { target } }: Trial): string | undefined {
  if (target.isBuiltin === true) return undefined;
  if (realTimeWatch === undefined) return 'the suite has not started the sink: give --start-cmd and --kill-cmd';
  // `use` says how the sink has used the real time, if it has.
  const { use } = realTimeWatch;
  return use && `the sink ${use}, and runs in the process of the test: give it as module:FILE or stdio:COMMAND`;
}

/**
 * Runs `given`, skips the days, and runs `checks`. It warns if the clock cannot be moved, or must not be. A sink without a virtual clock gets its
 * warning from `../../limitations.ts` if this step does nothing.
 */
export function acrossWeeks(given: CaseSteps, checks: CaseSteps): CaseStep {
  return async (runner) => {
    const { trial } = runner;
    const { processClock, hasVirtualClock, capabilities } = trial;
    // Such a sink would rightly take its reservation for expired.
    const expiresByOwnClock = !hasVirtualClock && capabilities.providerExpiryMs !== undefined;
    if (expiresByOwnClock || trial.failures.length > 0) return;
    if (processClock === undefined) {
      const why = hasVirtualClock ? whyWeeksAreMissed(trial) : undefined;
      if (why !== undefined) warn(trial, why);
      return;
    }
    trial.hasTriedProcessClock = true;
    try {
      await runner.run(given);
      await processClock.skip(SKIPPED_DAYS * DAY_MS);
      await runner.run(checks);
    } catch (error) {
      if (!(error instanceof UnansweredCall)) throw error;
      processClock.giveUp(`it stopped responding when its clock was moved: ${error.message}`);
    } finally {
      excuseFailure(trial, processClock);
    }
    const { whyNot } = processClock;
    if (whyNot !== undefined) warn(trial, whyNot);
  };
}
