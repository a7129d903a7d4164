/**
 * Waits until the hooks have nothing left to do. For example, a paused call may go on once a concurrent call is blocked, and the only sign of
 * that is that the hooks send nothing and use no processor time.
 *
 * These waits count the polls that find the hooks asleep, and not the time that has passed. So a busy machine does not cut them short.
 */
import { preciseTime, sleep, waitUntil } from '../../io/clock.ts';

/** Every wait ends after so long, since hooks that spin on a lock, or that always compute, never sleep. */
const LONGEST_WAIT_MS = 1_500;

/** Resolves once so many polls, which are 20 ms apart, have found the hooks not busy, or once `isOver` returns true. */
export async function untilIdle(
  polls: number,
  isBusy: () => boolean | Promise<boolean>,
  isOver = (): boolean => false,
): Promise<void> {
  let idlePolls = 0;
  await waitUntil(async () => {
    if (!(await isBusy())) idlePolls++;
    return idlePolls >= polls || isOver();
  }, LONGEST_WAIT_MS);
}

/** The time between two polls of a relay's traffic. */
export const POLL_MS = 4;
/** A call that sends nothing for so long waits for something in its own process, such as the only connection of its pool. */
const QUIET_MS = 60;
/** Hooks that send so many messages while another call is paused are waiting in a loop, and will not become quiet. */
const POLLING_TRAFFIC = 48;

/** Returns how long a call must be quiet to count as blocked. A call that usually takes longer has longer gaps between its steps. */
export const quietTimeFor = (usualMs: number): number => QUIET_MS + 2 * usualMs;

/** What passes one relay. */
export interface Traffic {
  /** A count that rises with whatever passes the relay. */
  readonly traffic: number;
  /** Whether the hooks wait for a reply that is likely to come soon. A call that the harness holds does not count. */
  readonly isAwaitingReply: boolean;
}

/** Resolves with true once nothing has happened for `quietMs`, and with false if the hooks go on or `isOver` says so first. */
export async function untilQuiet(
  relay: Traffic,
  quietMs: number,
  isComputing = (): boolean => false,
  isOver = (): boolean => false,
): Promise<boolean> {
  const deadline = preciseTime() + LONGEST_WAIT_MS;
  const mostTraffic = relay.traffic + POLLING_TRAFFIC;
  for (let quietPolls = 0; quietPolls < quietMs / POLL_MS;) {
    if (isOver() || relay.traffic > mostTraffic || preciseTime() > deadline) return false;
    const { traffic } = relay;
    await sleep(POLL_MS);
    const isQuiet = traffic === relay.traffic && !relay.isAwaitingReply && !isComputing();
    quietPolls = isQuiet ? quietPolls + 1 : 0;
  }
  return true;
}

/** How long a background job is awaited. */
export interface JobWait {
  /** After this real time, a job still gets one wait of its relay, in which a short job ends. The time may move during the wait. */
  readonly deadline: number;
  /** Ends the wait at once, also in the middle of a job. */
  isOver(): boolean;
}

/** Waits for the end of a background job, which goes on for as long as its steps follow each other at once. Returns whether it has ended. */
export async function untilJobEnds(relay: Traffic, wait: JobWait): Promise<boolean> {
  const { isOver } = wait;
  do {
    if (await untilQuiet(relay, 2 * POLL_MS, undefined, isOver)) return true;
  } while (preciseTime() < wait.deadline && !isOver());
  return false;
}
