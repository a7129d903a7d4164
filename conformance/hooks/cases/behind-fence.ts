/**
 * Runs a case behind the *fence*, which keeps jobs that run early from data outside the test, and reports what `verdictBehindFence` says of it. A case is also
 * fenced without a skip of its own if its hooks may remember an earlier one.
 *
 * | The verdict                    | The run has                                                                             |
 * | ------------------------------ | --------------------------------------------------------------------------------------- |
 * | stands                         | `changes-ignored`, if there are any                                                     |
 * | is `not tested`                | `clock-not-moved:store`. If the hooks have stopped in a case without skips, no verdict  |
 * | is `doubtful`                  | `violated-behind-fence`                                                                 |
 * | lacks a skip that was unfenced | `clock-not-moved:hooks`                                                                 |
 */
import type { Fence } from '../../harness/fence/fence.ts';
import { listOfChanges, verdictBehindFence } from '../../harness/fence/verdicts.ts';
import { RerunRequest } from '../../harness/trial.ts';
import { CannotStart, CouldNotRun, NotApplicable } from '../../io/could-not-run.ts';
import { hasStoreByUrl } from '../fixture/future-work.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { rerunOnOneProcess } from '../trial/trial-end.ts';
import { NO_DEFINITE_RESPONSE } from './skipped-silence.ts';
import { gapWithoutFence, LONG_SKIPS_ADVICE, noteClockGap } from './time-skips.ts';

const REMEDY = `write into \`dataDir\` or into a store that the test starts, ${LONG_SKIPS_ADVICE}`;
const WHY_STILL_FENCED =
  'the hooks are still fenced, since their function or their store may remember the long skip of an earlier case';
const FUTURE_IN_STORE =
  'a store that is given by its URL may now hold work from the future, such as the rows of an outbox, since the clock of its programs was far ahead. Empty it before any other program uses it';

function noteIgnoredChanges(trial: HooksTrial, { interference: { ignored } }: Fence): void {
  if (ignored.length === 0) return;
  const text = `what the hooks do outside the test: once their clock had been far ahead, the changes to ${listOfChanges(ignored)} were ignored`;
  trial.remark('changes-ignored', text);
}

/** A job that has met an error may have left its later work undone, such as a wrong sweep. */
const noteUntested = (trial: HooksTrial, why: string): void =>
  noteClockGap(trial, { line: `all that holds and keys must outlast, since ${why}`, unmovedClock: 'store' });

/** True if a skip has ended early, since nothing can fence these hooks. */
const wasSkipCapped = ({ driver: { fixture } }: HooksTrial): boolean =>
  fixture.clock?.fence !== undefined && fixture.clock.wasSkipCapped;

/** Ends the case without a verdict. A case that had a clock only to shorten its waits is rerun in real time. */
function giveUp(trial: HooksTrial, why: string): never {
  trial.driver.accounts?.forgetFailedOpening();
  if (trial.runSetup.isClockForJobs) trial.endFor({ reason: 'cannot have a clock', saw: why });
  trial.withdrawFailures();
  throw trial.runSetup.clock === 'all'
    ? new NotApplicable(why)
    : new CouldNotRun('adapter', `${WHY_STILL_FENCED}, and ${why}`);
}

/** Judges the error that has ended the case. It returns normally if the fence cannot be the reason. */
function judgeErrorBehindFence(trial: HooksTrial, fence: Fence, error: unknown): void {
  const { failure } = trial;
  if (wasSkipCapped(trial)) {
    noteClockGap(trial, gapWithoutFence(fence));
    giveUp(trial, `no more time can be skipped, since ${fence.whyNot}`);
  }
  if (failure === undefined && error instanceof RerunRequest) return;
  const { interference } = fence;
  const hasEndedByError =
    error instanceof CannotStart || (interference.refused !== undefined && !(error instanceof NotApplicable));
  const hasStopped = failure === undefined ? hasEndedByError : NO_DEFINITE_RESPONSE.includes(failure.violation.code);
  const violation = failure && `${trial.caseId}: ${failure.violation.saw}`;
  const verdict = verdictBehindFence(interference, { violation, hasStopped }, REMEDY);
  if (verdict.is === 'not tested') {
    noteUntested(trial, verdict.why);
    if (hasStopped) giveUp(trial, verdict.why);
  }
  /** What lateness may explain gets a retry with more time first, which raises `timeoutFactor`. */
  if (verdict.is !== 'doubtful' || (failure?.mayBeLate && trial.timeoutFactor === 1)) return;
  rerunOnOneProcess(trial, error);
  /** The trouble has come again on one process, so the replicas are not its cause. */
  trial.earlierEnds = trial.earlierEnds.filter(({ reason }) => reason !== 'went wrong on replicas');
  trial.remarks.push(verdict.warning);
  trial.withdrawFailures();
  throw new NotApplicable('the hooks broke a rule after the test had kept them from data outside it');
}

export async function judgedBehindFence(trial: HooksTrial, run: () => Promise<void>): Promise<void> {
  const { fence, clock } = trial.driver.fixture;
  if (fence === undefined) return run();
  try {
    await run();
  } catch (error) {
    judgeErrorBehindFence(trial, fence, error);
    throw error;
  } finally {
    noteIgnoredChanges(trial, fence);
    if (clock?.isFarAhead && hasStoreByUrl(trial.setup)) trial.remark('future-in-store', FUTURE_IN_STORE);
  }
  if (wasSkipCapped(trial)) noteClockGap(trial, gapWithoutFence(fence));
  const verdict = verdictBehindFence(fence.interference, { hasStopped: trial.findings.hasStoppedInSkip }, REMEDY);
  if (verdict.is === 'not tested') noteUntested(trial, verdict.why);
}
