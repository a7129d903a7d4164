/**
 * Decodes the parameters of a Bind and the columns of a DataRow. A value in binary form can be read only with its type, which is in the
 * Parse of its statement, or in the server's description of that statement.
 */
import { BODY_AT } from './postgres-messages.ts';
import { type Column, Cursor, emptyIfMalformed, type StatementValues, type TypedValue, type Value } from './values.ts';

/** A statement with the messages that describe it. A simple Query has no `parse`. */
export interface Prepared {
  readonly text: string;
  readonly parse?: Buffer;
  parameterDescription?: Buffer;
  rowDescription?: Buffer;
}

/** One execution of a statement. */
export interface Portal {
  readonly prepared: Prepared;
  readonly bind?: Buffer;
}

const OID_OF_BOOLEAN = 16;
/** The three integers, the two floats, and numeric. */
const OIDS_OF_NUMBERS: readonly number[] = [20, 21, 23, 700, 701, 1700];
/** With these, a client leaves the type of a parameter to the server. */
const OIDS_OF_UNKNOWN: readonly number[] = [0, 705];
const BINARY_FORMAT = 1;
const NEGATIVE_SIGN = 0x4000;

/** A NUMERIC has four numbers of 16 bits, and then its digits in base 10,000. `weight` is the exponent of the first digit. */
function numericIn(bytes: Buffer): Value {
  const [count = 0, weight = 0, sign = 0, scale = 0] = [0, 2, 4, 6].map((at) => bytes.readInt16BE(at));
  if (sign !== 0 && sign !== NEGATIVE_SIGN) return undefined;
  const digitAt = (index: number): string =>
    String(index >= 0 && index < count ? bytes.readInt16BE(8 + 2 * index) : 0).padStart(4, '0');
  const digits = (from: number, length: number): string =>
    Array.from({ length }, (_, offset) => digitAt(from + offset)).join('');
  const whole = digits(0, weight + 1).replace(/^0+/, '') || '0';
  const fraction = digits(weight + 1, Math.ceil(scale / 4)).slice(0, scale);
  return `${sign === 0 ? '' : '-'}${whole}${fraction && `.${fraction}`}`;
}

const asText = (bytes: Buffer): Value => bytes.toString();

/** The decoders of binary values, by the OID of their type. */
const DECODERS: Readonly<Record<number, (bytes: Buffer) => Value>> = {
  [OID_OF_BOOLEAN]: (bytes) => String(bytes[0] === 1),
  19: asText, // name
  20: (bytes) => String(bytes.readBigInt64BE()),
  21: (bytes) => String(bytes.readInt16BE()),
  23: (bytes) => String(bytes.readInt32BE()),
  25: asText, // text
  114: asText, // json
  700: (bytes) => String(bytes.readFloatBE()),
  701: (bytes) => String(bytes.readDoubleBE()),
  1042: asText, // char
  1043: asText, // varchar
  1700: numericIn,
  2950: (bytes) => bytes.toString('hex'), // uuid
  3802: (bytes) => asText(bytes.subarray(1)), // jsonb, after its version
};

const int16 = (cursor: Cursor): number => cursor.take(2).readInt16BE();
const int32 = (cursor: Cursor): number => cursor.take(4).readInt32BE();

/** Reads a count, and then so many items. */
const listOf = <Item>(cursor: Cursor, item: (cursor: Cursor) => Item): readonly Item[] =>
  Array.from({ length: int16(cursor) }, () => item(cursor));

function bytesOrNull(cursor: Cursor): Buffer | null {
  const length = int32(cursor);
  return length < 0 ? null : cursor.take(length);
}

/** A single format code counts for all values. */
function decoded(bytes: Buffer | null, index: number, formats: readonly number[], type = 0): Value {
  if (bytes === null) return null;
  if ((formats.length === 1 ? formats[0] : formats[index]) === BINARY_FORMAT) return DECODERS[type]?.(bytes);
  const text = bytes.toString();
  return type === OID_OF_BOOLEAN ? String(/^[ty1]/i.test(text)) : text;
}

/** Returns a cursor behind the two strings with which a Parse and a Bind begin. */
function afterNames(message: Buffer): Cursor {
  const cursor = new Cursor(message, BODY_AT);
  cursor.string();
  cursor.string();
  return cursor;
}

function fieldsOfBind(bind: Buffer) {
  const cursor = afterNames(bind);
  return { formats: listOf(cursor, int16), values: listOf(cursor, bytesOrNull), resultFormats: listOf(cursor, int16) };
}

function parameterTypesOf({ parse, parameterDescription }: Prepared): readonly number[] {
  if (parameterDescription !== undefined) return listOf(new Cursor(parameterDescription, BODY_AT), int32);
  return parse === undefined ? [] : listOf(afterNames(parse), int32);
}

function parametersOf({ prepared, bind }: Portal): readonly TypedValue[] {
  if (bind === undefined) return [];
  const { formats, values } = fieldsOfBind(bind);
  const types = parameterTypesOf(prepared);
  return values.map((bytes, index) => {
    const oid = types[index] ?? 0;
    const value = decoded(bytes, index, formats, oid);
    if (OIDS_OF_UNKNOWN.includes(oid)) return { value };
    return { value, type: OIDS_OF_NUMBERS.includes(oid) ? 'number' : 'quoted' };
  });
}

/** The name is followed by 18 bytes, of which the seventh to the tenth are the type. */
const columnDescription = (cursor: Cursor) => ({ name: cursor.string(), type: cursor.take(18).readInt32BE(6) });

function columnsOf({ prepared: { rowDescription }, bind }: Portal, row: Buffer): readonly Column[] {
  const values = listOf(new Cursor(row, BODY_AT), bytesOrNull);
  const described = rowDescription === undefined ? [] : listOf(new Cursor(rowDescription, BODY_AT), columnDescription);
  const formats = bind === undefined ? [] : fieldsOfBind(bind).resultFormats;
  return values.map((bytes, index) => {
    const { name = '', type = 0 } = (described.length === values.length && described[index]) || {};
    return {
      name,
      value: decoded(bytes, index, formats, type),
      type: OIDS_OF_NUMBERS.includes(type) ? 'number' : 'text',
    };
  });
}

export const postgresValues = (portal: Portal, firstRow: Buffer | undefined): StatementValues => ({
  parameters: emptyIfMalformed(() => parametersOf(portal)),
  firstRow: firstRow === undefined ? [] : emptyIfMalformed(() => columnsOf(portal, firstRow)),
});
