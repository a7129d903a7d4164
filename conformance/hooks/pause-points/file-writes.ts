/** The changes of files in the data folder as pause points. The supervisor holds the thread just before its system call. */
import { isBusy } from '../../../io/launch/tree.ts';
import type { ChangeWatch } from '../../../io/power/change-watch.ts';
import { untilIdle } from './idle.ts';
import type { PausePoints } from './pause-points.ts';

/** A second call counts as blocked once all threads were found asleep so often. That outlasts a short pause in its work. */
const BLOCKED_LOOKS = 10;

export const fileWrites = (files: ChangeWatch): PausePoints => ({
  kind: 'file write',
  async stepsOf(call) {
    const changes = await files.during(() => call);
    return changes.map(({ continuesWrite }) => ({ isWrite: true, continuesWrite }));
  },
  async pause({ nth }, call) {
    const hold = await files.holdBefore(nth, call);
    if (hold === undefined) return undefined;
    const { path, supervisor } = hold.change;
    return {
      text: `is stopped before its change ${nth}, of ${path}`,
      untilOthersWait: (haveEnded) => untilIdle(BLOCKED_LOOKS, () => isBusy(supervisor), haveEnded),
      resume: hold.resume,
    };
  },
});
