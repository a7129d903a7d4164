/**
 * The packets of MySQL's client/server protocol (https://mariadb.com/kb/en/clientserver-protocol/):
 *
 *   bytes 0-2  the length of the body
 *   byte  3    the sequence number: 0 for a command, 1 for the first packet of its response, and so on
 *   byte  4    the first byte of the body, here called the type: a `COMMAND` or a `RESPONSE`
 *   bytes 5-   the payload
 */

export const BODY_AT = 4;
export const PAYLOAD_AT = 5;
const MAX_BODY_BYTES = 0xffffff;

/** The types of the client's packets. `executeBatch` exists only in MariaDB. */
export const COMMAND = {
  quit: 0x01,
  initDb: 0x02,
  query: 0x03,
  changeUser: 0x11,
  prepare: 0x16,
  execute: 0x17,
  sendLongData: 0x18,
  closeStatement: 0x19,
  resetConnection: 0x1f,
  executeBatch: 0xfa,
} as const;

/** The types of the server's packets. With `localInfile`, the server asks the client for the file of a LOAD DATA LOCAL. */
export const RESPONSE = { ok: 0x00, localInfile: 0xfb, eof: 0xfe, error: 0xff } as const;

/** `progress` is no error: MariaDB sends its progress reports in the form of one. */
export const ERROR_CODE = { shutdown: 1053, lockTimeout: 1205, deadlock: 1213, progress: 0xffff } as const;

/** The size of the packet that `bytes` begin with, or undefined if its header is incomplete. */
export const packetSizeOf = (bytes: Buffer): number | undefined =>
  bytes.length < BODY_AT ? undefined : bytes.readUIntLE(0, 3) + BODY_AT;

export const sequenceOf = (message: Buffer): number => message[3] ?? 0;

/** Undefined if the body is empty. */
export const typeOf = (message: Buffer): number | undefined => message[BODY_AT];

export const payloadTextOf = (message: Buffer): string => message.toString('utf8', PAYLOAD_AT);

/** The body of a full packet continues in the next packet. */
export const continuesInNextPacket = (message: Buffer): boolean => message.length - BODY_AT === MAX_BODY_BYTES;

export function packet(sequence: number, ...parts: readonly (Buffer | string | readonly number[])[]): Buffer {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  const header = Buffer.from([0, 0, 0, sequence]);
  header.writeUIntLE(body.length, 0, 3);
  return Buffer.concat([header, body]);
}

export const queryPacket = (sql: string): Buffer => packet(0, [COMMAND.query], sql);

export const renumbered = (message: Buffer, by: number): Buffer =>
  packet(sequenceOf(message) + by, message.subarray(BODY_AT));

/** The payload of an error is a code of two bytes, `#`, an SQLSTATE of five characters, and the message. */
export const errorPacket = (code: number, sqlState: string, message: string): Buffer =>
  packet(1, [RESPONSE.error, code & 0xff, code >> 8], `#${sqlState}${message}`);
export const errorCodeOf = (error: Buffer): number => error.readUInt16LE(PAYLOAD_AT);
export const hasSqlState = (error: Buffer): boolean => error[PAYLOAD_AT + 2] === '#'.charCodeAt(0);
export const errorMessageOf = (error: Buffer): string => error.toString('utf8', PAYLOAD_AT + 8);

/** A length-encoded integer below 251 is one byte. A greater one begins with a marker, which gives its size. */
const SIZE_BY_MARKER: Readonly<Record<number, number>> = { 252: 3, 253: 4, 254: 9 };

/** The offset behind the length-encoded integer at `at`. */
export const afterInteger = (bytes: Buffer, at: number): number => at + (SIZE_BY_MARKER[bytes[at] ?? 0] ?? 1);

/** Reads a length-encoded integer that is below 2^48. */
export function integerAt(bytes: Buffer, at: number): number {
  const size = afterInteger(bytes, at) - at;
  return size === 1 ? (bytes[at] ?? 0) : bytes.readUIntLE(at + 1, Math.min(size - 1, 6));
}

/** Reads a string that ends with a zero byte. */
export const stringAt = (bytes: Buffer, at: number): string => bytes.toString('utf8', at, bytes.indexOf(0, at));

/** The offset behind such a string and its zero byte. */
export const afterString = (bytes: Buffer, at: number): number => bytes.indexOf(0, at) + 1;
