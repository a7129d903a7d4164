/** Time that passes while the sink runs. */

import { repeat } from './flow.ts';
import type { FromPlayer, Step } from './player.ts';

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

/** The step ends when every timer that was due has been acted on. */
export function advance(ms: FromPlayer<number>): Step {
  return (player) => player.trial.advance(player.resolve(ms));
}

/** The time between two retries of the sink passes. */
export const retry: Step = advance(({ retryMs }) => retryMs);
export const retries = (many: number) => repeat(many, retry);

/** As much time passes as the promise lasts. */
export const ttl: Step = advance(({ child }) => child.ttlMs);

/** The reservation timer fires, what comes of it is done, and the sink is asked for the status. */
export const timer: Step = async (player) => {
  player.it.state = (await player.afterItsTimer(player.child)).state;
};

/** The sink gets time for everything that it owes, and is asked for the status. */
export const settle: Step = async (player) => {
  player.it.state = (await player.settled(player.child)).state;
};

/** Time passes until the sink says CANNOT_POST, at most as long as it may take for a post. */
export const untilCannotPost: Step = ({ trial, child }) =>
  trial.until(async () => (await trial.driver.status(child)).state === 'CANNOT_POST');
