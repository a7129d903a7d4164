/** Decides in which order sleeping threads are woken after a jump of the virtual clock. `Followers` calls `wakeOrder`, and sends the signals. */
import { SECOND } from '../effects-file/lengths.ts';
import type { Sleep } from './shared-clock.ts';
import type { Thread } from './threads.ts';

/** Deadlines that are so close have no order that a program could rely on. */
const SAME_MOMENT_MS = 5;
/** A parent process is assumed to tolerate a heartbeat that is late by less than this. */
const LATE_MS = SECOND;

export interface Sleeper extends Sleep {
  readonly thread: Thread;
  readonly isOfStore: boolean;
  readonly lengthMs: number;
}

/**
 * One jump may pass several deadlines, such as that of a worker's sleep and that of its watchdog. So the sleepers are woken in
 * groups, and each group finishes its work before the next one notices the jump:
 *
 * 1. The stores' threads that are due. With them, the threads that keep the kernel's timers and are not due, since they must hear
 *    of every jump.
 * 2. The program's threads that are due, in the order of their deadlines.
 * 3. Those of a parent process whose sleep is late by more than its length. Such a process may check its children every second, as
 *    the master of gunicorn does, and without the jump it would have seen all their heartbeats.
 */
export function wakeOrder(
  sleepers: readonly Sleeper[],
  now: number,
  parentPids: ReadonlySet<number>,
): readonly (readonly Sleeper[])[] {
  const isDue = ({ deadline }: Sleeper) => deadline <= now;
  const isLateParent = ({ thread, deadline, lengthMs }: Sleeper) =>
    parentPids.has(thread.pid) && now - deadline > Math.max(lengthMs, LATE_MS);
  const first = sleepers.filter((sleeper) => (isDue(sleeper) ? sleeper.isOfStore : sleeper.keepsTimers));
  const dueOfProgram = sleepers.filter((sleeper) => isDue(sleeper) && !sleeper.isOfStore);
  const inTime = dueOfProgram.filter((sleeper) => !isLateParent(sleeper));
  return [first, ...byMoment(inTime), ...byMoment(dueOfProgram.filter(isLateParent))];
}

/** The sleepers in groups that are due at one moment, the earliest first. */
function byMoment(sleepers: readonly Sleeper[]): readonly (readonly Sleeper[])[] {
  const groups: Sleeper[][] = [];
  for (const sleeper of sleepers.toSorted((a, b) => a.deadline - b.deadline)) {
    const group = groups.at(-1);
    if (group?.[0] !== undefined && sleeper.deadline - group[0].deadline <= SAME_MOMENT_MS) group.push(sleeper);
    else groups.push([sleeper]);
  }
  return groups;
}
