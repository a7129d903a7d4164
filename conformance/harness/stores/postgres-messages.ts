/**
 * The messages of PostgreSQL's protocol (https://www.postgresql.org/docs/current/protocol-message-formats.html). A message is
 * one letter for its type, a length of four bytes that counts itself, and a body. A letter means one message from the client
 * and another from the server.
 */
import type { StatementResponse } from '../events/events.ts';

export const CLIENT = {
  query: 'Q',
  parse: 'P',
  bind: 'B',
  describe: 'D',
  execute: 'E',
  close: 'C',
  sync: 'S',
  flush: 'H',
  functionCall: 'F',
  copyData: 'd',
  copyDone: 'c',
  copyFail: 'f',
} as const;

export const SERVER = {
  authentication: 'R',
  backendKeyData: 'K',
  parseComplete: '1',
  bindComplete: '2',
  parameterDescription: 't',
  rowDescription: 'T',
  dataRow: 'D',
  commandComplete: 'C',
  emptyQuery: 'I',
  portalSuspended: 's',
  copyIn: 'G',
  error: 'E',
  notification: 'A',
  readyForQuery: 'Z',
} as const;

export const BODY_AT = 5;

export const typeOf = (message: Buffer): string => String.fromCharCode(message[0] ?? 0);

/** The size of the message that `bytes` begin with, or undefined if its header is incomplete. */
export const messageSizeOf = (bytes: Buffer): number | undefined =>
  bytes.length < BODY_AT ? undefined : bytes.readInt32BE(1) + 1;

/** The first few strings of the body, each of which ends with a zero byte. */
export const stringsIn = (message: Buffer): readonly string[] => message.toString('utf8', BODY_AT).split('\0', 8);

/** Each field of an error is a string that begins with a letter for its meaning. */
const errorField = (error: Buffer, letter: string): string =>
  stringsIn(error)
    .find((field) => field.startsWith(letter))
    ?.slice(1) ?? '';
export const errorCodeOf = (error: Buffer): string => errorField(error, 'C');
export const errorMessageOf = (error: Buffer): string => errorField(error, 'M');

/** Whether a ReadyForQuery says that no transaction is open. */
export const isOutsideTransaction = (ready: Buffer): boolean => ready[BODY_AT] === 'I'.charCodeAt(0);

/** `type` is empty for the messages before the login, which have none. */
export function framed(type: string, body: Buffer): Buffer {
  const size = Buffer.alloc(4);
  size.writeInt32BE(body.length + 4);
  return Buffer.concat([Buffer.from(type), size, body]);
}

export const SYNC = framed(CLIENT.sync, Buffer.alloc(0));
export const FLUSH = framed(CLIENT.flush, Buffer.alloc(0));

/** A server that shuts down, as at a failover, sends this error and closes the connection. */
export const SHUTDOWN = framed(
  SERVER.error,
  Buffer.from('SFATAL\0VFATAL\0C57P01\0Mterminating connection due to administrator command\0\0'),
);

export const query = (sql: string): Buffer => framed(CLIENT.query, Buffer.from(`${sql}\0`));

/** Prepares a statement without parameters. */
export const parse = (name: string, sql: string): Buffer => framed(CLIENT.parse, Buffer.from(`${name}\0${sql}\0\0\0`));

/** A Parse, a Bind and an Execute of the unnamed statement. Unlike a Query, they may stand in a pipeline. */
export const parseBindExecute = (sql: string): Buffer =>
  Buffer.concat([parse('', sql), framed(CLIENT.bind, Buffer.alloc(8)), framed(CLIENT.execute, Buffer.alloc(5))]);

/** Whether a DataRow has one column, which is null, empty, 0 or false, as text or in binary. */
export function isBlankRow(row: Buffer): boolean {
  const columnCount = row.readInt16BE(BODY_AT);
  /** The value follows the count of columns (2 bytes) and its own length (4 bytes). */
  const value = row.subarray(BODY_AT + 6);
  return columnCount === 1 && (value.every((byte) => byte === 0) || /^[0f]$/.test(value.toString('latin1', 0, 2)));
}

const TAG_WITH_ROW_COUNT = /^(SELECT|UPDATE|DELETE|MERGE|INSERT 0) (\d+)$/;

/** A CommandComplete has a tag, such as `UPDATE 2` or `COMMIT`. */
export function responseOfTag(tag: string): StatementResponse {
  const [, command, count] = TAG_WITH_ROW_COUNT.exec(tag) ?? [];
  if (count === undefined) return { kind: 'other', text: tag };
  return { kind: command === 'SELECT' ? 'value' : 'other', text: tag, rowCount: Number(count) };
}
