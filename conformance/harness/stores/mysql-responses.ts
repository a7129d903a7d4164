/**
 * Reads the responses of one MySQL connection, packet by packet. A response has one or more results, and a result is one of:
 *
 *   an OK packet, or an error
 *   a request for a local file
 *   a result set: the count of columns, a definition of each, [EOF], the rows, EOF
 *
 * Only the old form of the protocol has the EOF in brackets. Each OK and each EOF carries the status of the connection.
 */
import type { StatementResponse } from '../events/events.ts';
import {
  afterInteger,
  BODY_AT,
  continuesInNextPacket,
  ERROR_CODE,
  errorCodeOf,
  integerAt,
  PAYLOAD_AT,
  payloadTextOf,
  RESPONSE,
  typeOf,
} from './mysql-packets.ts';
import type { ResultSetHead } from './mysql-values.ts';
import { digestOf } from './transactions.ts';

const STATUS = { inTransaction: 1, autocommit: 2, moreResults: 8, hasCursor: 64 } as const;

/** The body of a row whose only column is NULL or 0, in hexadecimal. */
const BLANK_ROWS = ['fb', '0130'];

/** An EOF of the old form has a count of warnings (2 bytes) and the status (2 bytes). One of the new form is laid out as an OK. */
const isOldEof = (message: Buffer): boolean => message.length === PAYLOAD_AT + 4;

/** In an OK, the status follows two integers: the count of affected rows and the last inserted id. */
const statusIn = (okOrEof: Buffer): number =>
  okOrEof.readUInt16LE(isOldEof(okOrEof) ? PAYLOAD_AT + 2 : afterInteger(okOrEof, afterInteger(okOrEof, PAYLOAD_AT)));

/** Several statements in one text, or the call of a procedure. */
const MAY_HAVE_SEVERAL_RESULTS = /;\s*\S|\bcall\b/i;
const UPSERT = /^\s*replace\b|\bon\s+duplicate\s+key\s+update\b/i;

/** The server counts each row that an upsert has replaced as two. For several rows, the OK also has a text such as `Records: 3`. */
function changedRowsIn(ok: Buffer, statement: string): number {
  const affected = integerAt(ok, PAYLOAD_AT);
  if (!UPSERT.test(statement)) return affected;
  const [, records = 1] = /Records: (\d+)/.exec(payloadTextOf(ok)) ?? [];
  return Math.min(affected, Number(records));
}

/** For each response: call `begin`, then `read` with each packet until it returns true, then `summarize`. */
export class ResponseReader {
  /** The server has asked for a local file. The proxy clears this when the program has sent the file's end. */
  awaitsFile = false;
  /** The beginning of the first result set with a row in the latest response. */
  result: ResultSetHead = { definitions: [] };
  /** The flags of `STATUS`, as the server has last sent them. */
  private status: number = STATUS.autocommit;
  private statement = '';
  /** The result whose rows are still coming. */
  private counted: ResultSetHead | undefined;
  /** `columns` lasts until an EOF, so in the new form it includes the rows. */
  private position: 'start of result' | 'columns' | 'rows' = 'start of result';
  private wasLastPacketFull = false;
  private definitionsLeft = 0;
  private hasRow = false;
  /** The response has a result set, and no row. */
  private isEmpty = false;
  /**
   * The only row that was read is one of `BLANK_ROWS`. Each definition and each row sets this anew. `begin` does not, so a response
   * with neither keeps the value of the one before it.
   */
  private isBlank = false;
  private firstRowDigest: string | undefined;

  get hasOpenTransaction(): boolean {
    return this.hasStatus(STATUS.inTransaction);
  }

  get isAutocommit(): boolean {
    return this.hasStatus(STATUS.autocommit);
  }

  resetStatus(): void {
    this.status = STATUS.autocommit;
  }

  begin(statement: string): void {
    this.result = { definitions: [] };
    this.statement = statement;
    this.position = 'start of result';
    this.wasLastPacketFull = false;
    this.definitionsLeft = 0;
    this.hasRow = false;
    this.isEmpty = false;
    this.firstRowDigest = undefined;
  }

  /** Returns true once enough is known: at the first row of a single result, and otherwise at the end of the last result. */
  read(message: Buffer): boolean {
    /** A full packet and the next one are pieces of one row, so their first bytes are data. */
    const type = this.wasLastPacketFull || continuesInNextPacket(message) ? undefined : typeOf(message);
    this.wasLastPacketFull = continuesInNextPacket(message);
    if (type === RESPONSE.error) return this.readError(message);
    if (this.position === 'start of result')
      return type === RESPONSE.ok ? this.readEnd(message) : this.readStart(message, type);
    return type === RESPONSE.eof ? this.readEnd(message) : this.readDefinitionOrRow(message);
  }

  /** Call this with every packet of the server, before `read`. The rows of a result go on passing after `read` has returned true. */
  countRow(message: Buffer): void {
    if (this.counted?.rowCount === undefined || continuesInNextPacket(message)) return;
    if (typeOf(message) === RESPONSE.eof || typeOf(message) === RESPONSE.error) this.counted = undefined;
    else this.counted.rowCount++;
  }

  /** `first` is the first packet of the response, or undefined if none has come. The kind `value` stands for a result set. */
  summarize(first: Buffer | undefined): StatementResponse {
    if (first === undefined) return { kind: 'other', text: 'the connection closed' };
    if (typeOf(first) === RESPONSE.error) return { kind: 'error', text: `error ${errorCodeOf(first)}` };
    if (typeOf(first) === RESPONSE.ok) {
      const rowCount = changedRowsIn(first, this.statement);
      return { kind: 'ok', text: `OK ${rowCount}`, rowCount };
    }
    const { isEmpty, isBlank, firstRowDigest } = this;
    return {
      kind: 'value',
      text: 'rows',
      ...(isEmpty && { rowCount: 0 }),
      ...(isBlank && { isBlank }),
      ...(firstRowDigest && { firstRow: firstRowDigest }),
    };
  }

  private hasStatus(flag: number): boolean {
    return (this.status & flag) !== 0;
  }

  /** An error carries no status, but a deadlock is known to roll the transaction back. */
  private readError(error: Buffer): boolean {
    if (errorCodeOf(error) === ERROR_CODE.deadlock) this.status &= ~STATUS.inTransaction;
    return errorCodeOf(error) !== ERROR_CODE.progress;
  }

  private readStart(message: Buffer, type: number | undefined): boolean {
    this.position = 'columns';
    if (!this.hasRow) this.result = { definitions: [] };
    this.awaitsFile = type === RESPONSE.localInfile;
    this.definitionsLeft = integerAt(message, BODY_AT);
    return this.awaitsFile;
  }

  private readDefinitionOrRow(message: Buffer): boolean {
    this.isBlank = !this.hasRow && BLANK_ROWS.includes(message.toString('hex', BODY_AT, BODY_AT + 4));
    this.hasRow ||= this.definitionsLeft-- <= 0;
    if (!this.hasRow) {
      this.result.definitions.push(message);
      return false;
    }
    if (this.result.firstRow === undefined)
      this.counted = Object.assign(this.result, { firstRow: message, rowCount: 1 });
    this.firstRowDigest ??= digestOf(message.subarray(BODY_AT));
    this.isEmpty = false;
    return !MAY_HAVE_SEVERAL_RESULTS.test(this.statement);
  }

  /** With a cursor, no rows follow the columns: the program fetches them later. */
  private readEnd(okOrEof: Buffer): boolean {
    this.status = statusIn(okOrEof);
    const hasCursor = this.hasStatus(STATUS.hasCursor);
    if (this.position !== 'start of result') this.isEmpty = !this.hasRow && !hasCursor;
    const doRowsFollow = this.position === 'columns' && isOldEof(okOrEof) && !hasCursor;
    this.position = doRowsFollow ? 'rows' : 'start of result';
    return !doRowsFollow && !this.hasStatus(STATUS.moreResults);
  }
}
