/** Errors that were thrown where no caller waits: in a timer of a sink that runs in this process, or in a case that has ended. */

import type { Target } from '../harness/process/targets/target.ts';
import { CouldNotRun, NotApplicable } from '../io/could-not-run.ts';
import { realProcess } from '../io/real-process.ts';

/** A process has one capture callback, which all runs share. */
const running = new Set<Pick<Target, 'threw'>>();

/** Until the returned function is called, they end the lives of this target, and not the process. Others stay uncaught. */
export function takeStrayErrors({ threw }: Target): () => void {
  if (running.size === 0 && realProcess.hasUncaughtExceptionCaptureCallback()) return () => {};
  if (running.size === 0) realProcess.setUncaughtExceptionCaptureCallback(captured);
  const entry = threw === undefined ? {} : { threw };
  running.add(entry);
  return () => {
    if (running.delete(entry) && running.size === 0) realProcess.setUncaughtExceptionCaptureCallback(null);
  };
}

function captured(error: Error): void {
  if (error instanceof CouldNotRun || error instanceof NotApplicable) return;
  const taken = [...running].filter(({ threw }) => threw?.(error) === true);
  if (taken.length > 0 || realProcess.emit('uncaughtException', error)) return;
  running.clear();
  realProcess.setUncaughtExceptionCaptureCallback(null);
  realProcess.nextTick(() => {
    throw error;
  });
}
