/**
 * Defines the values that an SQL statement has carried to its server and back, and the helpers that `mysql-values.ts` and `postgres-values.ts` share to
 * decode them. The values are decoded only for the report of a failure.
 */

/** A value as text. It is null for NULL, and undefined if its binary form cannot be read. */
export type Value = string | null | undefined;

export interface TypedValue {
  readonly value: Value;
  /**
   * `text` is any type of the server that is no number. A `quoted` value was sent as a string, as some drivers do for numbers too. The type is absent if
   * nobody has stated it.
   */
  readonly type?: 'number' | 'text' | 'quoted' | undefined;
}

export interface Column extends TypedValue {
  /** Empty if the server has not named the column on this connection. */
  readonly name: string;
}

export interface StatementValues {
  readonly parameters: readonly TypedValue[];
  /** The first row of the response. It is empty if there is none. */
  readonly firstRow: readonly Column[];
  /** How many rows have come, if the server does not say so itself. */
  readonly returnedRows?: number | undefined;
}

/** A message may be cut off, or may have a form that the decoder does not know. It then has no values. */
export function emptyIfMalformed<Item>(decode: () => readonly Item[]): readonly Item[] {
  try {
    return decode();
  } catch {
    return [];
  }
}

/** Reads the fields of a message one after the other. Each method throws at the end of the message. */
export class Cursor {
  private readonly bytes: Buffer;
  private at: number;

  constructor(bytes: Buffer, at: number) {
    this.bytes = bytes;
    this.at = at;
  }

  take(count: number): Buffer {
    if (count < 0 || this.at + count > this.bytes.length) throw new RangeError('the message has ended');
    this.at += count;
    return this.bytes.subarray(this.at - count, this.at);
  }

  byte(): number {
    return this.take(1).readUInt8();
  }

  /** Reads a string that ends with a zero byte. */
  string(): string {
    const text = this.take(this.bytes.indexOf(0, this.at) - this.at).toString();
    this.take(1);
    return text;
  }
}
