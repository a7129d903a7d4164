/**
 * The errors by which a test case ends without a verdict on the target. A case or the harness throws one, and the runner turns it into the case's result:
 * "could not run", "not judged" or "not applicable".
 */
import type { CouldNotRunCause } from '../../model/run-faults.ts';

/** For `finality doctor` with several processes, in which the one that has failed need not be the one that was asked last. */
export interface FailedDoctorStep {
  /** The doctor's step, with the name of the process. */
  readonly step: string;
  /** What to change, if the usual advice for the fault does not fit. */
  readonly fix?: string;
}

/**
 * A case could not go on, although no check has failed. `fault` says who is to blame: the `target`, the user's set-up (`adapter`), the `harness`, or a `limit`
 * of the test, such as its time.
 */
export class CouldNotRun extends Error {
  readonly fault: CouldNotRunCause;
  readonly culprit: FailedDoctorStep | undefined;
  /** All that a failed command has printed, for the log of the case. */
  output?: string | undefined;

  constructor(fault: CouldNotRunCause, message: string, culprit?: FailedDoctorStep) {
    super(message);
    this.fault = fault;
    this.culprit = culprit;
  }
}

/** The target or its server did not start. The message says why. */
export class CannotStart extends Error {}

/** The target has not answered a call in time, or has ended. */
export class UnansweredCall extends CouldNotRun {
  constructor(message: string) {
    super('target', message);
  }
}

/** The target still runs, but the time for its response is over. */
export class TimedOut extends UnansweredCall {}

/**
 * What the case is about was not shown: its situation never arose, or the harness could not do or see what it needs. The
 * message says why, and what to do. The case is reported as "not judged" (exit 2), unless one of its checks has failed.
 */
export class NotJudged extends CouldNotRun {
  constructor(why: string) {
    super('limit', why);
  }
}

/**
 * The situation that the case is about never arose, as when the target never makes the call at which a fault waits. If real time had a part in that, the case
 * is run once more, with more time.
 */
export class NotReached extends NotJudged {}

/**
 * The case turned out not to apply: the target has declared, or has been seen to take, another way that the contract
 * allows. If the situation has merely not arisen, throw `NotReached`.
 */
export class NotApplicable extends Error {}

/**
 * The result of the work, unless the signal `end` is aborted first. The promise then rejects at once, with a `CouldNotRun` that quotes the signal's reason, and
 * does not wait for the work: the caller ends what the work uses, and later results are ignored.
 */
export function unlessSignalAborts<T>(work: Promise<T>, end: AbortSignal | undefined): Promise<T> {
  if (end === undefined) return work;
  return new Promise((resolve, reject) => {
    const cut = () => reject(new CouldNotRun('limit', String(end.reason)));
    end.addEventListener('abort', cut, { once: true });
    work.then(resolve, reject).finally(() => end.removeEventListener('abort', cut));
    if (end.aborted) cut();
  });
}
