/** Lets a worker of `finality campaign` survive a restart of its database, by retrying with a growing pause. */

import { notice } from '../../../runs/notices.ts';
import { DatabaseProblem } from './database.ts';

/** This is longer than an update of the server takes, and keeps workers from idling all night. */
const GIVE_UP_AFTER_MS = 5 * 60_000;
const [FIRST_PAUSE_MS, LONGEST_PAUSE_MS] = [250, 10_000];

/**
 * Calls `work` again each time that the connection is lost, until it ends or the database has been unreachable for too long. `work` must call `reached` once
 * the database has answered. Until then nothing is retried, since the command line is probably wrong.
 */
export async function retryWhileDatabaseRestarts<T>(
  work: (reached: () => void) => Promise<T>,
  pause: (ms: number) => Promise<void>,
): Promise<T> {
  let wasReached = false;
  let awaySince: number | undefined;
  let next = FIRST_PAUSE_MS;
  for (;;) {
    try {
      return await work(() => {
        if (awaySince !== undefined) notice('the database is back');
        [wasReached, awaySince, next] = [true, undefined, FIRST_PAUSE_MS];
      });
    } catch (error) {
      if (!wasReached || !(error instanceof DatabaseProblem) || !error.maySucceedOnRetry) throw error;
      if (awaySince === undefined) notice(`the database is away (${error.message}); it is tried for five minutes`);
      awaySince ??= performance.now();
      if (performance.now() - awaySince > GIVE_UP_AFTER_MS) throw error;
      await pause(next);
      next = Math.min(2 * next, LONGEST_PAUSE_MS);
    }
  }
}
