/** Vitest tells its reporters of uncaught errors only at the end of a run, which a run that is stopped never reaches. */
import type { SerializedError, Vitest } from 'vitest/node';

const POLL_MS = 200;

/** Calls `report` once for each uncaught error, soon after the error. The returned function reports the remaining errors at once. */
export function watchUncaughtErrors(vitest: Vitest, report: (error: SerializedError) => void): () => void {
  let reported = 0;
  const reportNewErrors = (): void => {
    const errors = vitest.state.getUnhandledErrors() as readonly SerializedError[];
    for (const error of errors.slice(reported)) report(error);
    reported = errors.length;
  };
  setInterval(reportNewErrors, POLL_MS).unref();
  return reportNewErrors;
}
