/** Errors that were thrown where no caller waits: in a timer of a sink that runs in this process, or in a case that has ended. */
import { CouldNotRun, NotReached } from '../conformance/process/could-not-run.ts';
import type { Target } from '../conformance/process/targets/target.ts';

/** Until the returned function is called, they end the lives of this target, and not the command. All others stay our own fault. */
export function takeStrayErrors({ threw }: Target): () => void {
  process.setUncaughtExceptionCaptureCallback((error) => {
    const isOfAnEndedCase = error instanceof CouldNotRun || error instanceof NotReached;
    if (!isOfAnEndedCase && threw?.(error) !== true) process.emit('uncaughtException', error);
  });
  return () => process.setUncaughtExceptionCaptureCallback(null);
}
