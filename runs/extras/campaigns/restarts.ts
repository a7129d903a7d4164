import { notice } from '../../notices.ts';
import { DatabaseProblem } from './database.ts';

/** Longer than an update of the server, shorter than a night of workers that do nothing. */
const PATIENCE_MS = 5 * 60_000;
const [FIRST_PAUSE_MS, LONGEST_PAUSE_MS] = [250, 10_000];

/**
 * Does `work` anew each time that the connection is lost on the way, until it has come to an end or the database stays away. `reached`
 * is to be called once it has answered: what cannot be reached from the beginning is a mistake of the command line.
 */
export async function throughRestarts<T>(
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
      if (!wasReached || !(error instanceof DatabaseProblem) || !error.isLost) throw error;
      if (awaySince === undefined) notice(`the database is away (${error.message}); it is tried for five minutes`);
      awaySince ??= performance.now();
      if (performance.now() - awaySince > PATIENCE_MS) throw error;
      await pause(next);
      next = Math.min(2 * next, LONGEST_PAUSE_MS);
    }
  }
}
