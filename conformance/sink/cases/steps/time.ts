/** The steps that cases import as `time`. They let time pass while the sink runs, on the virtual clock if it has one, and otherwise for real. */

import { repeat } from './flow.ts';
import type { CaseStep, Lazy } from './step-runner.ts';

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

/** The step ends when every timer that was due has been acted on. */
export function advance(ms: Lazy<number>): CaseStep {
  return (runner) => runner.trial.advance(runner.resolve(ms));
}

/** The sink finishes the work that is due now. A virtual clock does not move. */
export const finishDueWork: CaseStep = advance(0);

/** The time between two retries of the sink passes. */
export const retry: CaseStep = advance(({ retryMs }) => retryMs);
export const retries = (count: number) => repeat(count, retry);

/** The TTL of the current child passes. */
export const ttl: CaseStep = advance(({ child }) => child.ttlMs);

/** Lets the reservation timer fire, waits for the work that it starts, and asks for the status. */
export const reservationTimerFires: CaseStep = async (runner) => {
  runner.current.lastSeenState = (await runner.fireTimer(runner.child)).state;
};

/** Lets time pass until the sink has no work left for the child, and asks for the status. */
export const settle: CaseStep = async (runner) => {
  runner.current.lastSeenState = (await runner.settle(runner.child)).state;
};

/** Lets time pass until the sink reports CANNOT_POST, for at most the time that the contract allows for a post. */
export const untilCannotPost: CaseStep = ({ trial, child }) =>
  trial.until(async () => (await trial.driver.status(child)).state === 'CANNOT_POST');
