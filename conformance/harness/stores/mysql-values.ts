/**
 * Decodes the parameters of a statement and the first row of its result from MySQL's packets, so that the report of a failure can show them. `mysql-wire.ts`
 * keeps the packets, and calls `mysqlValues` only on demand. A query has its rows as text, and a prepared statement in binary. An *execution* is the packet
 * COM_STMT_EXECUTE, and a *definition* is the packet that describes one column.
 */
import { afterInteger, BODY_AT, COMMAND, integerAt, PAYLOAD_AT, typeOf } from './mysql-packets.ts';
import { type Column, Cursor, emptyIfMalformed, type StatementValues, type TypedValue, type Value } from './values.ts';

export interface Prepared {
  readonly text: string;
  readonly parameterCount: number;
  /** The latest execution that has named the types of the parameters. Later ones may leave them out. */
  executionWithTypes?: Buffer;
}

/** The packets with which a result set begins. */
export interface ResultSetHead {
  readonly definitions: Buffer[];
  firstRow?: Buffer;
  /** It grows while the further rows pass. */
  rowCount?: number;
}

interface Type {
  readonly code: number;
  readonly isUnsigned: boolean;
}

const NULL_IN_TEXT_ROW = 0xfb;
const TYPE = { float: 4, double: 5, null: 6, decimal: 246 } as const;
/** TINY, SHORT, LONG, LONGLONG, INT24 and YEAR, by their codes. */
const BYTES_OF_INTEGER: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 8: 8, 9: 4, 13: 2 };
/** TIMESTAMP, DATE, TIME and DATETIME. */
const TIME_TYPES: readonly number[] = [7, 10, 11, 12];
const UNSIGNED = { ofColumn: 0x20, ofParameter: 0x80 } as const;
/** An execution begins with the id of its statement (4 bytes), flags (1 byte) and a count of iterations (4 bytes). */
const NULL_BITMAP_AT = PAYLOAD_AT + 9;

const isNumber = ({ code }: Type): boolean =>
  code in BYTES_OF_INTEGER || code === TYPE.float || code === TYPE.double || code === TYPE.decimal;

const unsignedIn = (bytes: Buffer): bigint => BigInt(`0x${Buffer.from(bytes).reverse().toString('hex')}`);

/** Reads a string that begins with its length. */
function lengthEncoded(cursor: Cursor): string | null {
  const first = cursor.take(1);
  if (first[0] === NULL_IN_TEXT_ROW) return null;
  const length = Buffer.concat([first, cursor.take(afterInteger(first, 0) - 1)]);
  return cursor.take(integerAt(length, 0)).toString();
}

/** Returns undefined for a date or a time, whose binary form is not decoded. */
function binaryValue(cursor: Cursor, { code, isUnsigned }: Type): Value {
  const size = BYTES_OF_INTEGER[code];
  if (size !== undefined) {
    const integer = unsignedIn(cursor.take(size));
    return String(isUnsigned ? integer : BigInt.asIntN(8 * size, integer));
  }
  if (code === TYPE.null) return null;
  if (code === TYPE.float) return String(cursor.take(4).readFloatLE());
  if (code === TYPE.double) return String(cursor.take(8).readDoubleLE());
  const text = lengthEncoded(cursor);
  return TIME_TYPES.includes(code) ? undefined : text;
}

const bitmapSize = (bits: number): number => Math.ceil(bits / 8);
const hasBit = (bitmap: Buffer, bit: number): boolean => ((bitmap[bit >> 3] ?? 0) & (1 << (bit % 8))) !== 0;

/** True if the execution lists the types of its parameters, which a flag behind the bitmap of the NULLs says. */
export const listsParameterTypes = (execution: Buffer, { parameterCount }: Prepared): boolean =>
  execution[NULL_BITMAP_AT + bitmapSize(parameterCount)] === 1;

/** Behind the bitmap of the NULLs come a flag, then two bytes for the type of each parameter if that flag is set, and then the values. */
function parametersOf(execution: Buffer, { parameterCount, executionWithTypes }: Prepared): readonly TypedValue[] {
  if (parameterCount === 0 || executionWithTypes === undefined) return [];
  const typesAt = NULL_BITMAP_AT + bitmapSize(parameterCount) + 1;
  const types = new Cursor(executionWithTypes, typesAt);
  const values = execution === executionWithTypes ? typesAt + 2 * parameterCount : typesAt;
  const [cursor, nulls] = [new Cursor(execution, values), execution.subarray(NULL_BITMAP_AT)];
  return Array.from({ length: parameterCount }, (_, index) => {
    const type = { code: types.byte(), isUnsigned: (types.byte() & UNSIGNED.ofParameter) !== 0 };
    return {
      value: hasBit(nulls, index) ? null : binaryValue(cursor, type),
      type: isNumber(type) ? 'number' : 'quoted',
    };
  });
}

/** The name is the fifth string of a definition. The type (1 byte) and the flags (2 bytes) are followed by three more bytes. */
function definitionIn(packet: Buffer): Type & { readonly name: string } {
  const cursor = new Cursor(packet, BODY_AT);
  const name = Array.from({ length: 5 }, () => lengthEncoded(cursor)).at(-1) ?? '';
  const isUnsigned = (packet.readUInt16LE(packet.length - 5) & UNSIGNED.ofColumn) !== 0;
  return { name, code: packet.readUInt8(packet.length - 6), isUnsigned };
}

/** The bitmap of the NULLs in a binary row begins with two unused bits. */
const UNUSED_BITS = 2;

function columnsOf({ definitions, firstRow }: ResultSetHead, isBinary: boolean): readonly Column[] {
  if (firstRow === undefined) return [];
  const columns = definitions.map(definitionIn);
  const cursor = new Cursor(firstRow, isBinary ? PAYLOAD_AT : BODY_AT);
  const nulls = cursor.take(isBinary ? bitmapSize(columns.length + UNUSED_BITS) : 0);
  const nextValue = (column: Type): Value => (isBinary ? binaryValue(cursor, column) : lengthEncoded(cursor));
  return columns.map((column, index) => ({
    name: column.name,
    value: hasBit(nulls, index + UNUSED_BITS) ? null : nextValue(column),
    type: isNumber(column) ? 'number' : 'text',
  }));
}

/** `prepared` is as it was when the command was sent. */
export function mysqlValues(command: Buffer, prepared: Prepared | undefined, result?: ResultSetHead): StatementValues {
  const hasParameters = typeOf(command) === COMMAND.execute && prepared !== undefined;
  return {
    parameters: hasParameters ? emptyIfMalformed(() => parametersOf(command, prepared)) : [],
    firstRow: result === undefined ? [] : emptyIfMalformed(() => columnsOf(result, typeOf(command) !== COMMAND.query)),
    returnedRows: result?.rowCount,
  };
}
