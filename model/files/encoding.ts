/**
 * Turns the bytes of a text file into UTF-8 without a byte order mark (BOM). The file may be UTF-8, or UTF-16 with a
 * BOM, as Windows tools save it. `utf8Of` and `decodeTextFile` take a whole file, and also unpack gzip. `Utf8Transcoder` takes
 * a stream chunk by chunk.
 */
import { gunzipSync } from 'node:zlib';
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { LIMITS, type Parsed, parsed, refused } from '../input.ts';
import { fenceProblem } from './pasted.ts';

const NO_BYTES: Uint8Array = new Uint8Array(0);
const LONGEST_BOM_BYTES = 3;

export function concatenatedBytes(pieces: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(pieces.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return whole;
}

export const isGzip = (bytes: Uint8Array): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

export class Utf8Transcoder {
  /** The first bytes, until there are enough to tell the encoding. After that it is undefined. */
  private head: Uint8Array | undefined = NO_BYTES;
  private utf16: InstanceType<typeof TextDecoder> | undefined;

  /** Returns the chunk as UTF-8. Input that is UTF-8 already is neither copied nor validated here. */
  write(chunk: Uint8Array, isLast = false): Parsed<Uint8Array> {
    if (this.head === undefined) return this.transcoded(chunk);
    const bytes = this.head.length === 0 ? chunk : concatenatedBytes([this.head, chunk]);
    if (bytes.length < LONGEST_BOM_BYTES && !isLast) {
      this.head = Uint8Array.from(bytes);
      return parsed(NO_BYTES);
    }
    this.head = undefined;
    const encoding = getBOMEncoding(bytes);
    if (encoding === null) return parsed(bytes);
    if (encoding === 'utf-8') return parsed(bytes.subarray(LONGEST_BOM_BYTES));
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

/** Turns zlib's error into a problem for the user. */
export const damagedGzip = <T>(error: unknown): Parsed<T> =>
  refused(
    '',
    `The gzip data is damaged or cut off (${error instanceof Error ? error.message : String(error)}).`,
    'Copy or pack the file again.',
  );

/** `maxBytes` bounds what gzip data unpacks to. */
function unpacked(file: Uint8Array, maxBytes: number): Parsed<Uint8Array> {
  try {
    return parsed(isGzip(file) ? gunzipSync(file, { maxOutputLength: maxBytes }) : file);
  } catch (error) {
    if (!(error instanceof RangeError)) return damagedGzip(error);
    return refused('', `The gzip data unpacks to more than ${maxBytes} bytes, which is the limit.`, 'Split the file.');
  }
}

/** A whole file as UTF-8. */
export function utf8Of(file: Uint8Array, maxBytes: number): Parsed<Uint8Array> {
  const bytes = unpacked(file, maxBytes);
  return bytes.ok ? new Utf8Transcoder().write(bytes.value, true) : bytes;
}

/**
 * Decodes a file that is not JSON, such as a PEM key or a program. `legacyHookDecode` follows the BOM, and else assumes
 * UTF-8.
 */
export function decodeTextFile(file: Uint8Array, maxBytes: number): Parsed<string> {
  const bytes = unpacked(file, maxBytes);
  return bytes.ok ? parsed(legacyHookDecode(bytes.value)) : bytes;
}

/** Decodes the source code of a draft, a protocol or a system, and refuses it if it begins with a Markdown fence. */
export function programTextOf(file: Uint8Array): Parsed<string> {
  const text = decodeTextFile(file, LIMITS.draftBytes);
  const fence = text.ok ? fenceProblem(text.value) : undefined;
  return fence === undefined ? text : { ok: false, problems: [fence] };
}
