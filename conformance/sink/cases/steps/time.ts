/** Time that passes while the sink runs. */

import { repeat } from './flow.ts';
import type { Lazy, Step } from './step-runner.ts';

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

/** The step ends when every timer that was due has been acted on. */
export function advance(ms: Lazy<number>): Step {
  return (runner) => runner.trial.advance(runner.resolve(ms));
}

/** The sink finishes the work that is due now. A virtual clock does not move. */
export const flush: Step = advance(0);

/** The time between two retries of the sink passes. */
export const retry: Step = advance(({ retryMs }) => retryMs);
export const retries = (many: number) => repeat(many, retry);

/** As much time passes as the promise lasts. */
export const ttl: Step = advance(({ child }) => child.ttlMs);

/** The reservation timer fires, what comes of it is done, and the sink is asked for the status. */
export const timer: Step = async (runner) => {
  runner.current.lastSeenState = (await runner.fireTimer(runner.child)).state;
};

/** Lets time pass until the sink has no work left for the child, and asks for the status. */
export const settle: Step = async (runner) => {
  runner.current.lastSeenState = (await runner.settle(runner.child)).state;
};

/** Time passes until the sink says CANNOT_POST, at most as long as it may take for a post. */
export const untilCannotPost: Step = ({ trial, child }) =>
  trial.until(async () => (await trial.driver.status(child)).state === 'CANNOT_POST');
