/** Waits in which only the time counts that the hooks sleep, so that a busy machine does not cut them short. */
import { preciseTime, sleep, waitUntil } from '../../io/clock.ts';

/** Hooks that spin on a lock, or that always compute, never sleep. */
const LONGEST_WAIT_MS = 1_500;

/** Resolves once the hooks were not busy at so many looks, which are 20 ms apart, or once `isOver` says so. */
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

export const POLL_MS = 4;
/** A call that sends nothing for so long waits for something in its own process, such as the only connection of its pool. */
const QUIET_MS = 60;
/** Hooks that send so much while another call is paused are waiting in a loop. */
const POLLING_TRAFFIC = 48;

/** A slow call has longer gaps between its steps. */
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
  for (let quietPolls = 0; quietPolls < quietMs / POLL_MS; ) {
    if (isOver() || relay.traffic > mostTraffic || preciseTime() > deadline) return false;
    const { traffic } = relay;
    await sleep(POLL_MS);
    const isQuiet = traffic === relay.traffic && !relay.isAwaitingReply && !isComputing();
    quietPolls = isQuiet ? quietPolls + 1 : 0;
  }
  return true;
}

/** A job goes on for as long as its steps follow each other at once. Returns whether the job has ended by the deadline. */
export async function untilJobEnds(relay: Traffic, deadline: number): Promise<boolean> {
  do {
    if (await untilQuiet(relay, 2 * POLL_MS)) return true;
  } while (preciseTime() < deadline);
  return false;
}
