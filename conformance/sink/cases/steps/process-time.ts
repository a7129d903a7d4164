/** Weeks that pass on the clock of the sink's own processes, while the virtual clock stands still. */
import { Unanswered } from '../../../io/could-not-run.ts';
import type { Step, Steps } from './step-runner.ts';
import { DAY_MS } from './time.ts';

export const SKIPPED_DAYS = 32;

/**
 * Runs `given`, skips the days, and runs `checks`. It does nothing for a sink whose clock may not be moved, and warns if that clock
 * cannot be moved.
 */
export function acrossWeeks(given: Steps, checks: Steps): Step {
  return async (runner) => {
    const { trial } = runner;
    const { processClock, hasVirtualClock, capabilities } = trial;
    /** Such a sink would rightly take its reservation for expired. */
    const expiresByOwnClock = !hasVirtualClock && capabilities.providerExpiryMs !== undefined;
    if (processClock?.maySkip !== true || expiresByOwnClock || trial.failures.length > 0) return;
    trial.hasTriedProcessClock = true;
    try {
      await runner.run(given);
      await processClock.skip(SKIPPED_DAYS * DAY_MS);
      await runner.run(checks);
    } catch (error) {
      if (!(error instanceof Unanswered)) throw error;
      processClock.giveUp(`it stopped responding when its clock was moved: ${error.message}`);
    }
    const { whyNot } = processClock;
    if (whyNot === undefined) return;
    const text = `the suite could not test a release by a timer of the sink's own process, since ${whyNot}`;
    trial.remark('clock-not-moved', text, { subject: 'sink' });
  };
}
