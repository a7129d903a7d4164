/**
 * Reads a stream of JSON objects, however it was saved: one on each line, pretty-printed, or as the items of an array;
 * with blank lines and comments; as UTF-8 or UTF-16. A damaged object is reported, and the reading goes on after it.
 *
 * The class only finds where each object begins and ends, by counting brackets outside strings and comments. It then
 * gives those bytes to the JSON parser. It holds one object at a time, up to a limit.
 */

import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { type InputProblem, LIMITS } from '../input.ts';
import { isJsonObject, type JsonObject } from '../json/canonical-json.ts';
import { nativeJson } from '../json/native-json.ts';
import { type JsonLimits, parseJson } from '../json/strict-json.ts';
import { concatenated, Utf8Transcoder } from './encoding.ts';
import { type Expected, HEAD_BYTES, otherFormatProblem } from './other-formats.ts';

/** `line`: where the object begins, counted from 1. Pointers of a problem are relative to the object. */
export type JsonLine =
  | { readonly ok: true; readonly line: number; readonly value: JsonObject }
  | {
      readonly ok: false;
      readonly line: number;
      readonly damage: 'syntax' | 'too long' | 'truncated' | 'encoding';
      readonly problem: InputProblem;
      /** What there is of the object. */
      readonly text: string;
    };

const [TAB, LF, CR, SPACE, QUOTE, HASH, STAR, COMMA, SLASH] = [0x09, 0x0a, 0x0d, 0x20, 0x22, 0x23, 0x2a, 0x2c, 0x2f];
const [OPEN_ARRAY, BACKSLASH, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = [0x5b, 0x5c, 0x5d, 0x7b, 0x7d];
const BACKTICK = 0x60;
const isSpace = (byte: number): boolean => byte === SPACE || byte === LF || byte === CR || byte === TAB;

/** What the scanner is in the middle of. */
type Mode =
  /** JSON outside strings, or the space between two objects. */
  | 'code'
  | 'string'
  /** A string, directly after a backslash. */
  | 'escape'
  /** Directly after a slash, which may begin a comment. */
  | 'slash'
  | 'block comment'
  /** A block comment, directly after a star, which may end it. */
  | 'star'
  /** A line that does not begin with a bracket, such as a log message. It is reported as one damaged object. */
  | 'text'
  /** A line comment, or the rest of a damaged line. Nothing more of that line is read. */
  | 'skipped';

/** The value of `startLine` while no object is being read. */
const BETWEEN_OBJECTS = 0;
/** The value of `lastCodeByte` before the first object. */
const NO_BYTE = 0;

export class JsonLines {
  private readonly maxBytes: number;
  private readonly limits: JsonLimits;
  private readonly transcoder = new Utf8Transcoder();
  /** The beginning of the file, for `otherFormat`. */
  private head: Uint8Array = new Uint8Array(0);
  /** An error of the encoding has ended the reading. */
  private isStopped = false;
  private line = 1;
  private isLineStart = true;
  private mode: Mode = 'code';
  /** Whether the objects are the items of one outer array. `possible`: a `[` would now open such an array. */
  private outerArray: 'possible' | 'open' | 'no' = 'possible';

  // The other fields describe the object that is being read.
  private startLine = BETWEEN_OBJECTS;
  /** The object's bytes in earlier chunks. They are copied, because the caller may reuse its buffer. */
  private pieces: Uint8Array[] = [];
  /** The number of bytes in `pieces`. */
  private heldBytes = 0;
  /** The number of brackets that are open. */
  private depth = 0;
  /** The last byte outside strings, comments and white space. */
  private lastCodeByte = NO_BYTE;
  /** The object is pretty-printed: its first line is a lone `{`. */
  private isPretty = false;

  constructor(maxBytes: number = LIMITS.traceLineBytes, rules: JsonLimits = {}) {
    this.maxBytes = maxBytes;
    /** Rounded, because a vendor's own fields may hold long numbers, and such lines are never hashed. */
    this.limits = { bytes: maxBytes, integers: 'rounded', syntax: 'with comments', ...rules };
  }

  /** The objects that this chunk completes. */
  *write(chunk: Uint8Array, isLast = false): Generator<JsonLine> {
    if (this.isStopped) return;
    const bytes = this.transcoder.write(chunk, isLast);
    if (bytes.ok) {
      if (this.head.length < HEAD_BYTES) this.head = concatenated([this.head, bytes.value.subarray(0, HEAD_BYTES)]);
      yield* this.split(bytes.value);
      return;
    }
    this.isStopped = true;
    for (const problem of bytes.problems) yield { ok: false, line: this.line, damage: 'encoding', problem, text: '' };
  }

  /** The last object, if no line break follows it, or what is cut off. */
  *end(): Generator<JsonLine> {
    yield* this.write(new Uint8Array(0), true);
    if (this.isStopped) return;
    const isInObject = this.startLine !== BETWEEN_OBJECTS;
    const isInComment = this.mode === 'block comment' || this.mode === 'star';
    if (isInObject && this.mode === 'text') yield this.finish(new Uint8Array(0));
    else if (isInObject || isInComment || this.outerArray === 'open') {
      const what = isInObject ? 'its last object is not whole JSON' : 'an array or a comment is not closed';
      const problem = {
        pointer: '',
        reason: `The file is truncated: ${what}.`,
        remedy: 'Record to the end, or remove the last line and judge what is left.',
      };
      const text = new TextDecoder().decode(concatenated(this.pieces));
      yield { ok: false, line: isInObject ? this.startLine : this.line, damage: 'truncated', problem, text };
    }
  }

  /** What the file is instead, if its beginning shows that. */
  otherFormat(expected: Expected): InputProblem | undefined {
    return otherFormatProblem(this.head, expected);
  }

  /** Yields the objects that end in this chunk, and keeps the beginning of one that does not. */
  private *split(bytes: Uint8Array): Generator<JsonLine> {
    /** Where the object that is being read begins in this chunk. */
    let from = 0;
    const ascii = asciiOf(bytes);
    for (let at = 0; at < bytes.length; at++) {
      // In these two modes only the end of the line matters.
      if (this.mode === 'skipped' || this.mode === 'text') {
        at = bytes.indexOf(LF, at);
        if (at === -1) break;
      }
      const byte = bytes[at] ?? 0;
      if (this.startLine !== BETWEEN_OBJECTS && this.isBrokenOff(byte)) yield this.finish(bytes.subarray(from, at));
      const mayBeginObject = this.startLine === BETWEEN_OBJECTS && this.mode === 'code' && !isSpace(byte);
      if (mayBeginObject) {
        // The usual file has one object on each line. So the line is first tried as a whole, without counting brackets.
        const lineBeginsWithBrace = byte === OPEN_OBJECT && this.isLineStart;
        const lineEnd = lineBeginsWithBrace ? (ascii?.indexOf('\n', at) ?? bytes.indexOf(LF, at)) : -1;
        const object = lineEnd === -1 ? undefined : this.wholeLine(bytes, at, lineEnd, ascii);
        if (object !== undefined) {
          yield object;
          this.line += 1;
          at = lineEnd;
          continue;
        }
        // If several files were joined, each may begin with a byte order mark, which has three bytes.
        if (getBOMEncoding(bytes.subarray(at)) === 'utf-8') {
          at += 2;
          continue;
        }
        from = at;
        this.begin(byte);
      }
      this.advance(byte);
      if (this.startLine === BETWEEN_OBJECTS) continue;
      const isComplete = this.depth === 0 && this.mode === 'code';
      const isTooLong = this.heldBytes + at - from > this.maxBytes;
      if (isComplete || isTooLong) yield this.finish(bytes.subarray(from, at + 1));
    }
    if (this.startLine === BETWEEN_OBJECTS) return;
    const rest = bytes.subarray(from);
    if (this.heldBytes + rest.length > this.maxBytes) yield this.finish(rest);
    else {
      this.pieces.push(Uint8Array.from(rest));
      this.heldBytes += rest.length;
    }
  }

  /** The line from `from` to `end`, if it is exactly one valid object. `ascii` is the chunk as text, if it is ASCII. */
  private wholeLine(bytes: Uint8Array, from: number, end: number, ascii: string | undefined): JsonLine | undefined {
    const lastByte = bytes[end - 1] === CR ? bytes[end - 2] : bytes[end - 1];
    if (lastByte !== CLOSE_OBJECT || end - from > this.maxBytes) return undefined;
    const { line } = this;
    const value = ascii === undefined ? undefined : nativeJson(ascii.slice(from, end), this.limits);
    const read: JsonLine =
      value !== undefined && isJsonObject(value)
        ? { ok: true, line, value }
        : this.parse(bytes.subarray(from, end), line);
    if (read.ok && this.outerArray === 'possible') this.outerArray = 'no';
    return read.ok ? read : undefined;
  }

  /** Handles a byte between two objects that is no white space. It begins an object, unless it is punctuation. */
  private begin(byte: number): void {
    if (byte === COMMA || byte === SLASH) return;
    /** A comment, or the fence of a text that was copied from Markdown. */
    if (byte === HASH || byte === BACKTICK) this.mode = 'skipped';
    else if (byte === OPEN_ARRAY && this.outerArray === 'possible') this.outerArray = 'open';
    else if (byte === CLOSE_ARRAY && this.outerArray === 'open') this.outerArray = 'possible';
    else {
      const isText = byte !== OPEN_OBJECT && byte !== OPEN_ARRAY;
      // In a file that begins with `[info] started`, the text shows that the bracket has opened no array.
      const isTextAtFileStart = isText && this.line === 1 && this.lastCodeByte === NO_BYTE;
      if (this.outerArray === 'possible' || isTextAtFileStart) this.outerArray = 'no';
      if (isText) this.mode = 'text';
      this.startLine = this.line;
      this.depth = 0;
      this.isPretty = false;
    }
  }

  /**
   * Whether the object that is being read ends before this byte, although its brackets are not closed. A crash can cut
   * a line off, and such a line must not swallow the objects that follow it.
   */
  private isBrokenOff(byte: number): boolean {
    // Neither a string nor a line of text goes on after a line break.
    if (byte === LF) return this.mode === 'string' || this.mode === 'escape' || this.mode === 'text';
    // Otherwise an object can break off only before a line that is not indented.
    if (!this.isLineStart || this.mode !== 'code' || isSpace(byte)) return false;
    const expectsItem = this.lastCodeByte === OPEN_ARRAY || this.lastCodeByte === COMMA;
    // A line that begins with `{` is the next object, unless it is an item of an array in a pretty-printed object.
    if (byte === OPEN_OBJECT) return !(this.isPretty && expectsItem);
    // A line that begins with `"` continues the object where a key or an item may follow.
    if (byte === QUOTE) return !(expectsItem || this.lastCodeByte === OPEN_OBJECT);
    // No object begins with one of these bytes, so such a line continues the current one.
    const isPunctuation = byte === CLOSE_OBJECT || byte === CLOSE_ARRAY || byte === COMMA || byte === SLASH;
    return !(this.isPretty || isPunctuation);
  }

  /** Moves past one byte, and updates the line, the mode and the depth. */
  private advance(byte: number): void {
    this.isLineStart = byte === LF;
    if (byte === LF) {
      if (this.startLine === this.line) this.isPretty = this.depth === 1 && this.lastCodeByte === OPEN_OBJECT;
      this.line += 1;
    }
    switch (this.mode) {
      case 'string':
        if (byte === QUOTE) this.mode = 'code';
        else if (byte === BACKSLASH) this.mode = 'escape';
        return;
      case 'escape':
        this.mode = 'string';
        return;
      case 'slash':
        if (byte === STAR) this.mode = 'block comment';
        else this.mode = byte === SLASH ? 'skipped' : 'code';
        return;
      case 'block comment':
      case 'star':
        if (this.mode === 'star' && byte === SLASH) this.mode = 'code';
        else this.mode = byte === STAR ? 'star' : 'block comment';
        return;
      case 'skipped':
      case 'text':
        if (byte === LF) this.mode = 'code';
        return;
      case 'code':
        if (byte === SLASH) this.mode = 'slash';
        else if (this.startLine !== BETWEEN_OBJECTS && !isSpace(byte)) this.inObject(byte);
    }
  }

  private inObject(byte: number): void {
    this.lastCodeByte = byte;
    if (byte === QUOTE) this.mode = 'string';
    else if (byte === OPEN_OBJECT || byte === OPEN_ARRAY) this.depth += 1;
    else if (byte === CLOSE_OBJECT || byte === CLOSE_ARRAY) this.depth -= 1;
  }

  /** Ends the object that is being read, and parses it. `rest` is its part in the current chunk. */
  private finish(rest: Uint8Array): JsonLine {
    const line = this.startLine;
    const isTooLong = this.heldBytes + rest.length > this.maxBytes;
    const bytes = this.heldBytes === 0 || isTooLong ? rest : concatenated([...this.pieces, rest]);
    this.startLine = BETWEEN_OBJECTS;
    this.pieces = [];
    this.heldBytes = 0;
    const read = isTooLong ? this.tooLong(line) : this.parse(bytes, line);
    // After a damaged object the rest of its line is skipped. An array is an exception, since it may be one long line.
    const isNextItemOfArray = this.outerArray === 'open' && !isTooLong;
    const canGoOnHere = read.ok || this.isLineStart || isNextItemOfArray;
    this.mode = canGoOnHere ? 'code' : 'skipped';
    return read;
  }

  private tooLong(line: number): JsonLine {
    const reason = `The line is longer than ${this.maxBytes} bytes.`;
    const problem = { pointer: '', reason, remedy: 'Write one object a line, with a line break after each.' };
    return { ok: false, line, damage: 'too long', problem, text: '' };
  }

  private parse(bytes: Uint8Array, line: number): JsonLine {
    const json = parseJson(bytes, this.limits);
    if (json.ok && isJsonObject(json.value)) return { ok: true, line, value: json.value };
    const [problem = NO_OBJECT] = json.ok ? [] : json.problems;
    /** The scanner counts lines from the beginning of the object. */
    const reason = problem.reason.replace(/^line (\d+), /, (_, n) =>
      n === '1' ? '' : `line ${line + Number(n) - 1}, `,
    );
    return {
      ok: false,
      line,
      damage: 'syntax',
      problem: { ...problem, reason },
      text: new TextDecoder().decode(bytes),
    };
  }
}

const DECODER = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const MAX_DECODED_BYTES = 1 << 24;

/** The chunk as text, if each byte is one character. Decoding it at once is much faster than decoding each line. */
function asciiOf(bytes: Uint8Array): string | undefined {
  try {
    const text = bytes.length > MAX_DECODED_BYTES ? '' : DECODER.decode(bytes);
    return text.length === bytes.length ? text : undefined;
  } catch {
    return undefined;
  }
}

const NO_OBJECT: InputProblem = {
  pointer: '',
  reason: 'The line is JSON, but no object.',
  remedy: 'Write one JSON object a line.',
};
