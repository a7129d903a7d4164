/**
 * Offers the changes that the hooks make to files in their data folder as pause points. The *supervisor* is the harness's program that watches the system
 * calls of the hooks, and `ChangeWatch` tells it to stop a thread just before its nth change. The change can then go on, or fail with an I/O error.
 */
import { isProcessTreeBusy } from '../../io/launch/tree.ts';
import type { ChangeWatch } from '../../io/power/change-watch.ts';
import { untilIdle } from './idle.ts';
import type { PausePointSource } from './pause-points.ts';

/** A second call counts as blocked once all threads were found asleep so often. That outlasts a short pause in its work. */
const POLLS_UNTIL_BLOCKED = 10;

const JOURNAL_OF_SQLITE = /-(wal|journal)$/;

export function fileWrites(files: ChangeWatch): PausePointSource {
  let usesSqlite = false;
  return {
    kind: 'file write',
    async stepsOf(call) {
      const changes = await files.during(() => call);
      usesSqlite ||= changes.some(({ path }) => JOURNAL_OF_SQLITE.test(path));
      return changes.map(({ continuesWrite }) => ({ isWrite: true, continuesWrite }));
    },
    async pause({ nth }, call) {
      const hold = await files.holdBefore(nth, call);
      if (hold === undefined) return undefined;
      const { path, supervisor } = hold.change;
      return {
        text: `is stopped before its change ${nth}, of ${path}`,
        untilOthersWait: (haveEnded) => untilIdle(POLLS_UNTIL_BLOCKED, () => isProcessTreeBusy(supervisor), haveEnded),
        resume: (stepFault) => (stepFault?.fault?.reply === 'I/O error' ? hold.fail() : hold.resume()),
      };
    },
    /**
     * Only hooks with SQLite get an I/O error. A statement can fail in everyday use, but a plain file fails only with its disk, which the suite takes for
     * sound.
     */
    canHave: () => usesSqlite,
  };
}
