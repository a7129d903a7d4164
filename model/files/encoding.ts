/** Turns the bytes of a text file into UTF-8 without a byte order mark, whole or chunk by chunk. */
import { gunzipSync } from 'node:zlib';
import { type Parsed, parsed, refused } from '../input.ts';

const NOTHING: Uint8Array = new Uint8Array(0);
/** Enough to tell UTF-8, UTF-16 and UTF-32 apart. */
const SNIFFED_BYTES = 4;

export function concatenated(pieces: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return whole;
}

export const hasUtf8Mark = (bytes: Uint8Array, at = 0): boolean =>
  bytes[at] === 0xef && bytes[at + 1] === 0xbb && bytes[at + 2] === 0xbf;

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

/** Without a mark, UTF-16 shows in the zero byte of the first character, which is ASCII in all our formats. */
function encodingOf([a, b, c, d]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' | 'utf-32' {
  if ((a === 0 && b === 0 && d !== 0) || (a !== 0 && c === 0 && d === 0)) return 'utf-32';
  if ((a === 0xff && b === 0xfe) || (a !== 0 && b === 0)) return 'utf-16le';
  if ((a === 0xfe && b === 0xff) || (a === 0 && b !== 0)) return 'utf-16be';
  return 'utf-8';
}

export class Utf8Transcoder {
  /** The first bytes, until there are enough to tell the encoding. */
  private head: Uint8Array | undefined = NOTHING;
  private utf16: InstanceType<typeof TextDecoder> | undefined;

  /** UTF-8 passes through without a copy, and is validated by its reader. */
  write(chunk: Uint8Array, isLast = false): Parsed<Uint8Array> {
    if (this.head === undefined) return this.transcoded(chunk);
    const bytes = this.head.length === 0 ? chunk : concatenated([this.head, chunk]);
    if (bytes.length < SNIFFED_BYTES && !isLast) {
      this.head = Uint8Array.from(bytes);
      return parsed(NOTHING);
    }
    this.head = undefined;
    const encoding = encodingOf(bytes);
    if (encoding === 'utf-32') return refused('', 'The text is UTF-32, or no text.', 'Save it as UTF-8.');
    if (encoding === 'utf-8') return parsed(hasUtf8Mark(bytes) ? bytes.subarray(3) : bytes);
    this.utf16 = new TextDecoder(encoding, { fatal: true });
    return this.transcoded(bytes);
  }

  /** Half a character at the end is dropped: the reader finds that the text is cut off. */
  private transcoded(chunk: Uint8Array): Parsed<Uint8Array> {
    if (this.utf16 === undefined) return parsed(chunk);
    try {
      return parsed(new TextEncoder().encode(this.utf16.decode(chunk, { stream: true })));
    } catch {
      return refused('', 'The text begins as UTF-16, and goes on as something else.', 'Save all of it as UTF-8.');
    }
  }
}

/** Why gzip data cannot be unpacked, from the error of zlib. */
export const damagedGzip = <T>(error: unknown): Parsed<T> =>
  refused(
    '',
    `The gzip data is damaged or cut off (${error instanceof Error ? error.message : String(error)}).`,
    'Copy or pack the file again.',
  );

/** A whole file as UTF-8. `maxBytes` also bounds what gzip data unpacks to. */
export function utf8Of(file: Uint8Array, maxBytes: number): Parsed<Uint8Array> {
  if (!isGzip(file)) return new Utf8Transcoder().write(file, true);
  try {
    return new Utf8Transcoder().write(gunzipSync(file, { maxOutputLength: maxBytes }), true);
  } catch (error) {
    if (!(error instanceof RangeError)) return damagedGzip(error);
    return refused('', `The gzip data unpacks to more than ${maxBytes} bytes, which is the limit.`, 'Split the file.');
  }
}

/** A whole file that is not JSON, such as a PEM key or a program, as text. */
export function textOf(file: Uint8Array, maxBytes: number): Parsed<string> {
  const bytes = utf8Of(file, maxBytes);
  return bytes.ok ? parsed(new TextDecoder().decode(bytes.value)) : bytes;
}
