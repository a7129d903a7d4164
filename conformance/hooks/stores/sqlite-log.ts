/**
 * Turns the statements that hooks have executed in `node:sqlite` into the records that a report shows. SQLite has no server, and so no relay. Instead, a
 * failure is rerun with a tracer in the hooks, which logs each statement as a `SqliteEntry` with its lines of code (`frames`).
 */
import type { StatementResponse } from '../../harness/events/events.ts';
import type { SqliteEntry } from '../../harness/source-lines/entries.ts';
import { sqlShapeOf } from '../../harness/stores/statements.ts';
import { preciseTime } from '../../io/clock.ts';
import type { StatementRecord, Transaction } from '../record/statements.ts';
import { contentsOf, kindOfStatement } from './sql/contents.ts';

/** After a read, SQLite still reports the row count of its last write, so that count is left out. */
function responseOf(
  { error, changedRows, returnedRows }: SqliteEntry,
  kind: StatementRecord['kind'],
): StatementResponse {
  if (error !== undefined) return { kind: 'error', text: `error: ${error}` };
  if (returnedRows !== undefined) return { kind: 'value', text: 'rows', rowCount: returnedRows };
  return { kind: 'ok', text: 'OK', ...(changedRows !== undefined && kind !== 'read' && { rowCount: changedRows }) };
}

export class SqliteLog {
  /** The latest transaction of each connection. */
  private readonly transactions = new Map<string, Transaction>();

  /** The statement has ended some time ago, and counts as having come now. */
  recordOf(entry: SqliteEntry): StatementRecord {
    const { text, frames, isInTransaction, parameters, firstRow = [] } = entry;
    const [shape, now] = [sqlShapeOf(text), preciseTime()];
    const kind = kindOfStatement(shape);
    const latest = this.transactions.get(entry.connection);
    /** The end of a transaction is not recorded, so none counts as left open. */
    const fresh = { connection: latest?.connection ?? {}, beganAt: now, endedAt: now, isSingle: kind !== 'begin' };
    const transaction = (isInTransaction && latest) || fresh;
    this.transactions.set(entry.connection, transaction);
    return {
      transaction,
      shape,
      kind,
      contents: () => contentsOf(text, 'postgres', { parameters: parameters ?? [], firstRow }),
      beganAt: now,
      endedAt: now,
      response: responseOf(entry, kind),
      frames: frames.length === 0 ? undefined : frames,
    };
  }
}
