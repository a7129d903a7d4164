/**
 * No file says that its program uses SQLite, and the supervisor, which shows its transactions, slows every process down. So a run
 * without faults is first made without it, and is made again under it only if it has left a database in the program's folder.
 */

import { allowed, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { supervisorProgram } from '../../../conformance/io/power/supervisor-program.ts';
import type { Play } from './gap-search.ts';
import { hasPassed, type Run } from './run.ts';

const FAILS_UNDER_SUPERVISOR = 'the program works only without the supervisor';

export const hasFaultsForSqlite = (spec: Spec): boolean =>
  allowed(['kill-before', 'kill-after', 'rival'], spec).length > 0;

/** One for a search. Its jobs read the two fields. */
export class SqliteSupport {
  /** The path of the supervisor, while new processes are to run under it. */
  supervisor: string | undefined;
  /** A run that is not watched must look for a database at its end. */
  isLookedFor = false;
  /** Why the database that was found cannot be watched. */
  private whyNot: string | undefined;

  /** `playRoot` makes the root, and uses the function that it is given for each of its runs. */
  async root(playRoot: (play: Play) => Promise<Run | undefined>, play: Play): Promise<Run | undefined> {
    this.isLookedFor = true;
    const root = await playRoot((part) => play(part).then((run) => (this.beginsToWatch(run) ? play(part) : run)));
    this.isLookedFor = false;
    if (root === undefined || this.supervisor === undefined || hasPassed(root)) return root && this.marked(root);
    this.supervisor = undefined;
    const unwatched = await playRoot(play);
    if (hasPassed(unwatched)) this.whyNot = FAILS_UNDER_SUPERVISOR;
    return unwatched && this.marked(unwatched);
  }

  /** A root may come from a journal, and then it alone says that its points need the supervisor. */
  follow(root: Run | undefined): void {
    if (root?.sqlite?.isWatched === true) this.watch();
  }

  private beginsToWatch(run: Run | undefined): boolean {
    if (run?.sqlite?.isWatched !== false || !hasPassed(run) || this.whyNot !== undefined) return false;
    this.watch();
    return this.supervisor !== undefined;
  }

  private watch(): void {
    const supervisor = supervisorProgram();
    if ('path' in supervisor) this.supervisor = supervisor.path;
    else this.whyNot = `the supervisor cannot run: ${supervisor.whyNot}`;
  }

  private marked(root: Run): Run {
    const { supervisor, whyNot } = this;
    if (supervisor !== undefined) return { ...root, sqlite: { ...root.sqlite, isWatched: true } };
    return whyNot === undefined ? root : { ...root, sqlite: { isWatched: false, whyNot } };
  }
}
