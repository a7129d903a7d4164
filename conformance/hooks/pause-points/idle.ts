/** Waits in which only the time counts that the hooks sleep, so that a busy machine does not cut them short. */
import { waitUntil } from '../../../io/clock.ts';

/** Hooks that spin on a lock, or that always compute, never sleep. */
const LONGEST_WAIT_MS = 1_500;

/** Resolves once the hooks were not busy at so many looks, which are 20 ms apart, or once `isOver` says so. */
export async function untilIdle(
  looks: number,
  isBusy: () => boolean | Promise<boolean>,
  isOver = (): boolean => false,
): Promise<void> {
  let idleLooks = 0;
  await waitUntil(async () => {
    if (!(await isBusy())) idleLooks++;
    return idleLooks >= looks || isOver();
  }, LONGEST_WAIT_MS);
}
