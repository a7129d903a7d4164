/**
 * Runs a user's functions on made-up data, for the warnings about vacuous properties. Such a function may loop forever, and only a timeout can stop it. A try
 * that was stopped is repeated until it has used its processor time, so a busy machine takes longer but gives the same result.
 */
import { createContext, Script } from 'node:vm';

/** A try usually takes far less than a millisecond. */
const ENDLESS_AFTER_MS = 100;
const MAX_ENDLESS_TRIES = 5;
/** Each timeout costs a thread, so several tries share one. */
const BATCH = 50;

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** Whether one of `count` tries succeeds. A try must be deterministic. An endless try counts as failed, and after `MAX_ENDLESS_TRIES` the rest are skipped. */
export function someSucceedsWithinTimeout(count: number, succeeds: (index: number) => boolean): boolean {
  let next = 0;
  let hasSucceeded = false;
  const runBatch = (): void => {
    for (const end = Math.min(count, next + BATCH); next < end && !hasSucceeded; next++) hasSucceeded = succeeds(next);
  };
  const [script, context] = [new Script('runBatch()'), createContext({ runBatch })];
  let timeout = 1.5 * ENDLESS_AFTER_MS;
  let endlessTries = 0;
  while (next < count && !hasSucceeded && endlessTries < MAX_ENDLESS_TRIES) {
    const [first, startMs] = [next, processorMs()];
    try {
      script.runInContext(context, { timeout });
    } catch (error) {
      if (Object(error).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    }
    if (next > first) continue;
    if (processorMs() - startMs < ENDLESS_AFTER_MS) timeout *= 2;
    else {
      endlessTries++;
      next++;
    }
  }
  return hasSucceeded;
}
