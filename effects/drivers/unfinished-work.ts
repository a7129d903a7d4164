/** Tells which violations may only show that the worker has not finished yet, so that the harness should go on waiting for it. */
import { mayResolveLater, type Violation } from '../check/check.ts';
import { isQueued, latestRequestIn } from '../check/queued-jobs.ts';
import type { CallEvent } from '../history/events.ts';
import type { History } from '../history/history.ts';
import { hasPolledInVain } from '../history/jobs.ts';
import { isLeftToLaterRequest } from './buyer-payments.ts';
import type { RunParts } from './run-parts.ts';

/** How far a wait for the worker has come. */
interface Wait {
  readonly run: RunParts;
  readonly history: History;
  /** This is the run without faults, and it has seen no job yet. */
  readonly isMeasuringWorker: boolean;
  /** The worker has not had the time to see a job of the latest request and to do it. */
  readonly mayStillOweJob: boolean;
  /** The requests whose job has shown itself only by breaking an invariant. */
  readonly requestsWithUnseenJob: ReadonlySet<CallEvent>;
}

/** Work that is still under way may look like these violations. */
const MAY_BE_UNFINISHED = ['EFFECT-BOOKS', 'EFFECT-INVARIANT', 'EFFECT-ALL-OR-NONE', 'EFFECT-AMOUNT'];

export function mayBeUnfinished(violation: Violation, wait: Wait): boolean {
  if (!mayResolveLater(violation) && !MAY_BE_UNFINISHED.includes(violation.rule)) return false;
  const { time } = wait.run;
  return time === undefined || time.isRunningOut || isAwaitedUnderClock(violation, wait);
}

/** Under a clock, a wait may last for hours, in which holds expire. So it must not be spent on what no job is about to mend. */
function isAwaitedUnderClock(violation: Violation, wait: Wait): boolean {
  const { run, history } = wait;
  if (violation.rule === 'EFFECT-INVARIANT') return mayJobMendInvariant(violation, wait);
  return !(run.skipsWaitForPayment && isLeftToLaterRequest(violation, run, history));
}

function mayJobMendInvariant(violation: Violation, wait: Wait): boolean {
  const { run, history, isMeasuringWorker, mayStillOweJob, requestsWithUnseenJob } = wait;
  /** An invariant with `eventually` is due only at the end of the run, unless it may be the only sign of a job. */
  const isEventual = run.spec.always.some(({ name, eventually }) => name === violation.name && eventually === true);
  if (isEventual) return isQueued(history) && mayStillOweJob;
  if (!isMeasuringWorker || mayStillOweJob) return true;
  /** The long wait for a first job is for a rare poll. If the poll has been, the wait would take the expiry of a hold for the job. */
  const request = latestRequestIn(history);
  if (request === undefined) return true;
  const hasPolled = hasPolledInVain(run.events, run.events.indexOf(request));
  return !hasPolled && !requestsWithUnseenJob.has(request);
}

/**
 * The latest request, if the wait after it is for a payment that a later request learns of. The worker may learn of it too, by
 * asking the provider. If it has not by the end of the wait, the run is made again without that wait.
 */
export function requestWithOpenPayment(
  unfinished: readonly Violation[],
  { run, history }: Wait,
): CallEvent | undefined {
  const isUnderClock = run.time !== undefined && !run.time.isRunningOut;
  const missesPayment = isUnderClock && unfinished.some((each) => isLeftToLaterRequest(each, run, history));
  return missesPayment ? latestRequestIn(history) : undefined;
}
