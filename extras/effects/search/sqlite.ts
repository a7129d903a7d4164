/**
 * Finds out for `runner.ts` whether the program uses SQLite, which no effects file says. The *supervisor* is a helper program that watches the tested one, and
 * makes its SQLite transactions fault points, but it slows every process down. So a run without faults is first made without the supervisor, and is made again
 * under it only if the run has left a database in the program's folder.
 */

import { faultsNotExcluded, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { supervisorProgram } from '../../../conformance/io/power/supervisor-program.ts';
import type { RunOnce } from './gap-search.ts';
import { hasPassed, type RunSummary } from './run.ts';

const FAILS_UNDER_SUPERVISOR = 'the program works only without the supervisor';

export const hasFaultsForSqlite = (spec: Spec): boolean =>
  faultsNotExcluded(['kill-before', 'kill-after', 'rival'], spec).length > 0;

/** A search has one instance. Its jobs read the two public fields in each run. */
export class SqliteSupport {
  /** The path of the supervisor, while new processes are to run under it. */
  supervisor: string | undefined;
  /** True while the root is made. A run without the supervisor must then look for a database at its end. */
  looksForDatabase = false;
  /** Why the database that was found cannot be watched. */
  private whyNot: string | undefined;

  /**
   * Makes the root by `makeRoot`, which uses the function that it is given for each of its runs. If the root fails under the supervisor, it is tried without.
   */
  async root(
    makeRoot: (runOnce: RunOnce) => Promise<RunSummary | undefined>,
    runOnce: RunOnce,
  ): Promise<RunSummary | undefined> {
    this.looksForDatabase = true;
    const root = await makeRoot((runRequest) =>
      runOnce(runRequest).then((run) => (this.beginsToWatch(run) ? runOnce(runRequest) : run)),
    );
    this.looksForDatabase = false;
    if (root === undefined || this.supervisor === undefined || hasPassed(root))
      return root && this.withSqliteStatus(root);
    this.supervisor = undefined;
    const unwatched = await makeRoot(runOnce);
    if (hasPassed(unwatched)) this.whyNot = FAILS_UNDER_SUPERVISOR;
    return unwatched && this.withSqliteStatus(unwatched);
  }

  /** Switches the supervisor on if the root has used it. This matters for a root that comes from a journal, for which `root` was never called. */
  watchIfRootDid(root: RunSummary | undefined): void {
    if (root?.sqlite?.isWatched === true) this.watch();
  }

  private beginsToWatch(run: RunSummary | undefined): boolean {
    if (run?.sqlite?.isWatched !== false || !hasPassed(run) || this.whyNot !== undefined) return false;
    this.watch();
    return this.supervisor !== undefined;
  }

  private watch(): void {
    const supervisor = supervisorProgram();
    if ('path' in supervisor) this.supervisor = supervisor.path;
    else this.whyNot = `the supervisor cannot run: ${supervisor.whyNot}`;
  }

  private withSqliteStatus(root: RunSummary): RunSummary {
    const { supervisor, whyNot } = this;
    if (supervisor !== undefined) return { ...root, sqlite: { ...root.sqlite, isWatched: true } };
    return whyNot === undefined ? root : { ...root, sqlite: { isWatched: false, whyNot } };
  }
}
