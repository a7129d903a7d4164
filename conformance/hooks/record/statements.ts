/**
 * What the relays record of the traffic to a store. A *statement* is one of SQL, or one write to another store, such as a command of Redis.
 * The relay fills a record in as its statement goes on, and a trace has a copy of it. All times are in ms of real time.
 */
import type { SourceLine } from '../../../properties/results/timeline.ts';
import { hasReturnedRows, reportsChangedRows, type StatementResponse } from '../../harness/events/events.ts';
import type { Column } from '../../harness/stores/values.ts';
import type { HookFault } from './fault.ts';

/** A transaction of a store. A statement outside any transaction counts as a transaction of its own. */
export interface Transaction {
  /** Tells the connections of a relay apart. */
  readonly connection: object;
  readonly beganAt: number;
  /** It has no BEGIN, so its statement commits by itself. */
  readonly isSingle: boolean;
  /** When its COMMIT or ROLLBACK has arrived, or its connection has closed. */
  readonly endedAt?: number;
}

/** A piece of a statement's code, or one of its values, which may be secret. The `name` of a value is the code that says what it is for, such as `pin = ?`. */
export type StatementPiece = string | Column;

export interface StatementContents {
  readonly pieces: readonly StatementPiece[];
  readonly firstRow: readonly Column[];
  /** How many rows have come, if the response does not say so. */
  readonly returnedRows?: number | undefined;
  /** The text as the program has sent it, with its comments. Only SQL has it. */
  readonly text?: string;
}

export const valuesIn = ({ pieces, firstRow }: StatementContents): readonly Column[] => [
  ...pieces.filter((piece) => typeof piece !== 'string'),
  ...firstRow,
];

export interface StatementRecord {
  readonly transaction: Transaction;
  /** The statement without its values. */
  readonly shape: string;
  /** `lock` is a locking read, or the call of a function such as `pg_advisory_xact_lock`. `other` is a setting or a savepoint. */
  readonly kind: 'begin' | 'commit' | 'rollback' | 'read' | 'lock' | 'update' | 'write' | 'other';
  /** The store does not speak SQL, so the harness does not know what the statement has changed. */
  readonly isOpaque?: true;
  /** Decodes the statement, which only the report of a failure needs. */
  readonly contents: () => StatementContents;
  /** When it has arrived at the relay, when the relay has let it go on, and when the store has responded. */
  readonly beganAt: number;
  readonly sentAt?: number;
  readonly endedAt?: number;
  /** The statement was paused at a pause point. */
  readonly wasHeld?: boolean;
  readonly fault?: HookFault | undefined;
  readonly response?: StatementResponse | undefined;
  /** The lines of the user's code that have sent it, the innermost first. They are recorded only while a failure is repeated. */
  readonly frames?: readonly SourceLine[] | undefined;
}

export const isWrite = ({ kind }: StatementRecord): boolean => kind === 'write' || kind === 'update';

export const hasFailed = ({ endedAt, response }: StatementRecord): boolean =>
  endedAt !== undefined && (response === undefined || response.kind === 'error');

export function hasChangedRows(statement: StatementRecord): boolean {
  const { response, isOpaque } = statement;
  if (!isWrite(statement) || response === undefined || response.kind === 'error') return false;
  return isOpaque === true || reportsChangedRows(response) || hasReturnedRows(response);
}

/** PostgreSQL responds to the COMMIT of a failed transaction with ROLLBACK. MySQL commits at a further BEGIN too, which its wire reports as `commit by BEGIN`. */
export function hasCommitted(statement: StatementRecord): boolean {
  const { kind, shape, wasHeld, sentAt, response } = statement;
  const isCommit = kind === 'commit' || shape.startsWith('commit by ');
  const isPaused = wasHeld === true && sentAt === undefined;
  return isCommit && !isPaused && !hasFailed(statement) && response?.text !== 'ROLLBACK';
}

const SAVEPOINT = /^savepoint ["`]?([^"`;]+)/i;
const ROLLBACK_TO_SAVEPOINT = /^rollback .*?\bto (?:savepoint )?["`]?([^"`;]+)/i;

/** Returns the statements of one transaction that it has undone, by a rollback of the whole or to a savepoint. */
export function undoneIn(transaction: readonly StatementRecord[]): readonly StatementRecord[] {
  const hasEnded = transaction.some(
    ({ kind, endedAt }) => (kind === 'commit' || kind === 'rollback') && endedAt !== undefined,
  );
  if (hasEnded && !transaction.some(hasCommitted)) return transaction;
  return transaction.flatMap((statement, index) => {
    const name = ROLLBACK_TO_SAVEPOINT.exec(statement.shape)?.[1];
    if (name === undefined || hasFailed(statement)) return [];
    const before = transaction.slice(0, index);
    const savepoint = before.findLastIndex(({ shape }) => SAVEPOINT.exec(shape)?.[1] === name);
    return savepoint < 0 ? [] : before.slice(savepoint);
  });
}

/**
 * The moment at which a statement stands among the steps. A statement that has waited for a lock takes effect only when it ends. The end of
 * a transaction frees its locks before it has a response.
 */
export function timeAmongSteps({ kind, beganAt, sentAt = beganAt, endedAt = sentAt }: StatementRecord): number {
  return kind === 'commit' || kind === 'rollback' ? sentAt : endedAt;
}

/** Returns these statements without the transactions that have ended and changed nothing, as the polls of a job have. */
export function withoutIdleTransactions(statements: readonly StatementRecord[]): readonly StatementRecord[] {
  const withChanges = new Set(statements.filter(hasChangedRows).map(({ transaction }) => transaction));
  return statements.filter(({ transaction }) => transaction.endedAt === undefined || withChanges.has(transaction));
}
