/** Keeps the transactions that pass one relay, so that a report can name one that was left open. `../../record/transactions.ts` reads them. */
import { kindOf, tablesOf } from '../../../harness/stores/statements.ts';
import { preciseTime } from '../../../io/clock.ts';
import type { StatementRecord, TransactionRecord } from '../../record/transactions.ts';

/** So many transactions that have ended are kept, which is more than one order has. */
const MOST_ENDED = 300;
/** A transaction keeps its first statements, since one that was left open may be joined for as long as the run lasts. */
const MOST_STATEMENTS = 200;

/** MySQL commits an open transaction at a further BEGIN, which its wire reports as `commit by BEGIN`. */
const ANY_BEGIN = /^(commit by )?(begin|start transaction)\b/i;

function describe(shape: string): Pick<StatementRecord, 'kind' | 'tables'> {
  const kind = kindOf(shape);
  if (ANY_BEGIN.test(shape)) return { kind: 'begin', tables: [] };
  if (kind !== 'read' && kind !== 'write') return { kind: 'other', tables: [] };
  const { isRead, names: tables } = tablesOf(shape, kind);
  if (kind === 'read') return { kind: isRead ? 'read' : 'lock', tables };
  if (tables.length === 0 || /^lock\b/i.test(shape)) return { kind: 'lock', tables };
  return { kind: /^update\b/i.test(shape) ? 'update' : 'write', tables };
}

interface GrowingTransaction extends TransactionRecord {
  readonly statements: StatementRecord[];
  endedAt?: number;
}

export class TransactionLog {
  private readonly ended: TransactionRecord[] = [];
  /** The open transaction of each connection. */
  private readonly open = new Map<object, GrowingTransaction>();

  /** The oldest transaction comes first. */
  get all(): readonly TransactionRecord[] {
    return [...this.ended, ...this.open.values()].sort((one, other) => one.beganAt - other.beganAt);
  }

  /** Adds a statement to the transaction of its connection, or begins one with it. The caller completes the record after the response. */
  add(connection: object, shape: string): StatementRecord {
    const statement: StatementRecord = { beganAt: preciseTime(), ...describe(shape) };
    const transaction = this.open.get(connection) ?? { beganAt: statement.beganAt, statements: [] };
    /** A client without autocommit also sends its settings inside a transaction, but those begin none. */
    if (statement.kind !== 'other') this.open.set(connection, transaction);
    if (transaction.statements.length < MOST_STATEMENTS) transaction.statements.push(statement);
    return statement;
  }

  /** Ends the transaction of this connection, if it has one. */
  end(connection: object): void {
    const transaction = this.open.get(connection);
    if (transaction === undefined) return;
    this.open.delete(connection);
    transaction.endedAt = preciseTime();
    if (this.ended.push(transaction) > MOST_ENDED) this.ended.shift();
  }
}
