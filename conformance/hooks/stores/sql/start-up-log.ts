/**
 * Finds what the start-up routine of the vendor's service does to its database, so that a report can name it. The log gets each statement
 * that has changed rows, and knows whether the service was starting then, which it is until it listens. For example:
 *
 *     running    UPDATE holds SET state = ? WHERE key = ?
 *     starting   UPDATE holds SET state = ? WHERE key = ?    a job that is retried at once, since the running service sends this too
 *     starting   INSERT INTO boots VALUES (?)                harmless, since the running service never writes to that table
 *     starting   DELETE FROM holds WHERE state = ?           a change by the start-up routine
 */
import type { StatementResponse } from '../../../harness/events/events.ts';
import { hasReturnedRows, reportsChangedRows } from '../../../harness/events/events.ts';
import { kindOf, nameOf, tablesOf } from '../../../harness/stores/statements.ts';

/** The statements that may change rows. A locking read, the call of a function and a migration are none of them. */
const CHANGES_ROWS = /^(with\b.*\b)?(insert|(?<!\b(for|key) )update|delete|replace|merge)\b/i;

const tablesWrittenBy = (shape: string): readonly string[] => tablesOf(shape, 'write').names;

export class StartUpLog {
  /** Both sets have the shapes of statements that have changed rows. A *shape* is the text without its values. */
  private readonly whileRunning = new Set<string>();
  private readonly atLastStart = new Set<string>();
  private isStarting = false;

  /** Counts the statements as those of a start until this promise settles. */
  async watchStart(start: Promise<unknown>): Promise<void> {
    this.atLastStart.clear();
    this.isStarting = true;
    await start.finally(() => {
      this.isStarting = false;
    });
  }

  add(shape: string, response: StatementResponse): void {
    if (kindOf(shape) !== 'write' || !CHANGES_ROWS.test(shape)) return;
    if (!reportsChangedRows(response) && !hasReturnedRows(response)) return;
    (this.isStarting ? this.atLastStart : this.whileRunning).add(shape);
  }

  /** The statements by which only the last start has changed rows, in tables that the running service writes to. */
  get changes(): readonly string[] {
    const tablesInUse = new Set([...this.whileRunning].flatMap(tablesWrittenBy));
    return [...this.atLastStart]
      .filter((shape) => !this.whileRunning.has(shape))
      .filter((shape) => tablesWrittenBy(shape).some((table) => tablesInUse.has(table)))
      .map(nameOf);
  }
}
