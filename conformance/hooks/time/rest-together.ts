/**
 * Waits for processes that follow several clocks, such as a worker on the clock of its PostgreSQL and a Redis with a clock of its own. One
 * wait for each group is not enough: the worker sleeps while Redis fetches its next job, and Redis sleeps while the worker runs that job.
 */

import type { Followers } from '../../harness/clock/followers.ts';

export type Group = Pick<Followers, 'rest' | 'runsSeen'>;

/** Groups that keep waking each other for so many rounds are as much at rest as they get. */
const MOST_ROUNDS = 100;

/** Resolves once no group has run since another came to rest. Returns false if a thread was still at work when `isOver` said so. */
export async function untilAllGroupsSleep(groups: readonly Group[], isOver: () => boolean): Promise<boolean> {
  /** How many groups have come to rest, beginning with the last one that has run. */
  let resting = 0;
  for (let round = 0; round < MOST_ROUNDS; round++) {
    let areAllAsleep = true;
    for (const group of groups) {
      const { runsSeen } = group;
      if (!(await group.rest(isOver))) areAllAsleep = false;
      resting = group.runsSeen === runsSeen ? resting + 1 : 1;
      if (resting === groups.length) return areAllAsleep;
    }
    if (!areAllAsleep) return false;
  }
  return true;
}
