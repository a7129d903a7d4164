/** What shows the writes of hooks, and can stop a call just before one: the changes of their files, or their statements. */
import { isBusy } from '../../../io/launch/tree.ts';
import type { ChangeWatch } from '../../../io/power/change-watch.ts';
import { untilIdle } from './idle.ts';

export interface Change {
  /** It only goes on with the change before it, as a further write to one file or in one transaction does. */
  readonly continuesWrite: boolean;
}

/** A call that waits before a change. */
export interface Stop {
  /** For a report, after the number of the change: `of journal`, or the statement. */
  readonly subject: string;
  /** Resolves once the other calls are blocked, or once `isOver` says so. */
  untilOthersWait(isOver: () => boolean): Promise<void>;
  resume(): void;
  /** The hooks were killed, so the change must never take place. */
  drop(): void;
}

export interface Watch {
  /** The changes that are made while the work runs. */
  during(work: () => Promise<unknown>): Promise<readonly Change[]>;
  /** Stops the call before the `nth` change from now on, counted from 1. Undefined if the work ends before that change. */
  holdBefore(nth: number, work: Promise<unknown>): Promise<Stop | undefined>;
  /** Lines for `Not tested`: if a call has changes, and as a clause if it has none. */
  readonly unseenWithChanges: string;
  readonly whyNoChanges: string;
}

/** A second call counts as blocked once all threads were found asleep so often. That outlasts a short pause in its work. */
const BLOCKED_LOOKS = 10;

export const fileWatch = (files: ChangeWatch): Watch => ({
  during: (work) => files.during(work),
  async holdBefore(nth, work) {
    const hold = await files.holdBefore(nth, work);
    if (hold === undefined) return undefined;
    const { change, resume } = hold;
    /** A system call ends with its process, so there is nothing to drop. */
    return {
      subject: `of ${change.path}`,
      untilOthersWait: (isOver) => untilIdle(BLOCKED_LOOKS, () => isBusy(change.supervisor), isOver),
      resume,
      drop: () => {},
    };
  },
  unseenWithChanges:
    'a short gap between writes to a mapped file or outside FINALITY_DATA_DIR, and a short race in hooks that have one thread',
  whyNoChanges: 'the calls change no file in FINALITY_DATA_DIR',
});
