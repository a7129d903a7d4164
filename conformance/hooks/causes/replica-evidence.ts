/**
 * How much evidence a report needs before it blames the replicas of a service. A race may depend on luck, as on which replica takes a job.
 * An attempt that has failed by luck would often pass on one replica too. So the attempt must fail again on two replicas, and the more tries
 * that takes, the more often it must pass on one.
 */

/** A control run shows `nothing` if it has missed its pause point, or has ended by an error that is no violation. */
export type ControlFinding = 'a violation' | 'no violation' | 'nothing';

const MOST_TRIES = 3;
const PASSES_FOR_EACH_TRY = 2;

/** Repeats the attempt on two replicas. Returns how many tries it has needed to fail again, or undefined if it has not failed. */
export async function triesUntilViolation(runControl: () => Promise<ControlFinding>): Promise<number | undefined> {
  for (let tries = 1; tries <= MOST_TRIES; tries++) if ((await runControl()) === 'a violation') return tries;
  return undefined;
}

/** Repeats the attempt on one replica. `tries` is the result of `triesUntilViolation`. */
export async function passesOnOneReplica(runControl: () => Promise<ControlFinding>, tries: number): Promise<boolean> {
  for (let passes = 0; passes < tries * PASSES_FOR_EACH_TRY; passes++)
    if ((await runControl()) !== 'no violation') return false;
  return true;
}
