/** Tells which violations may only show that the worker has not finished yet, so that the harness should go on waiting for it. */
import { mayResolveLater, type Violation } from '../check/check.ts';
import { isQueued } from '../check/queued-jobs.ts';
import type { History } from '../history/history.ts';
import { isLeftToLaterRequest } from './buyer-payments.ts';
import type { RunParts } from './run-parts.ts';

/** How far a wait for the worker has come. */
export interface Wait {
  readonly run: RunParts;
  readonly history: History;
  /** This is the run without faults, and it has seen no job yet. */
  readonly isMeasuringWorker: boolean;
  /** The worker has not had the time to see a job of the latest request and to do it. */
  readonly mayStillOweJob: boolean;
}

/** Work that is still under way may look like these violations. */
const MAY_BE_UNFINISHED = ['EFFECT-BOOKS', 'EFFECT-INVARIANT', 'EFFECT-ALL-OR-NONE', 'EFFECT-AMOUNT'];

export function mayBeUnfinished(violation: Violation, wait: Wait): boolean {
  if (!mayResolveLater(violation) && !MAY_BE_UNFINISHED.includes(violation.rule)) return false;
  const { time } = wait.run;
  return time === undefined || time.isRunningOut || isAwaitedUnderClock(violation, wait);
}

/** Under a clock, a wait may last for hours, in which holds expire. So it must not be spent on what no job is about to mend. */
function isAwaitedUnderClock(violation: Violation, { run, history, isMeasuringWorker, mayStillOweJob }: Wait): boolean {
  if (violation.rule !== 'EFFECT-INVARIANT') return !isLeftToLaterRequest(violation, run, history);
  /** An invariant with `eventually` is due only at the end of the run, unless it may be the only sign of a job. */
  const isEventual = run.spec.always.some(({ name, eventually }) => name === violation.name && eventually === true);
  if (isEventual) return isQueued(history) && mayStillOweJob;
  /** The long wait for a first job would take the expiry of a doubled hold for that job. */
  return !isMeasuringWorker || mayStillOweJob;
}
