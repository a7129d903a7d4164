/**
 * Reads a stream of JSON objects, however it was saved: one on each line, pretty-printed, or as the items of an array;
 * with blank lines and comments; as UTF-8 or UTF-16. A damaged object is reported, and the reading goes on after it.
 * The reader holds one object at a time, up to a limit. Call `write` with each chunk of the file, and then `end`.
 */

import { createScanner, visit } from 'jsonc-parser';
import { type InputProblem, LIMITS } from '../input.ts';
import { isJsonObject, type JsonObject } from '../json/canonical-json.ts';
import { type JsonLimits, parseJson, parseJsonText } from '../json/strict-json.ts';
import { concatenatedBytes, Utf8Transcoder } from './encoding.ts';
import { type ExpectedFormat, HEAD_BYTES, otherFormatProblem } from './other-formats.ts';

/**
 * One object, or one damaged piece of text. `line` is where it begins, counted from 1. The pointer of a problem is
 * relative to the object.
 */
export type JsonLine =
  | { readonly ok: true; readonly line: number; readonly value: JsonObject }
  | {
      readonly ok: false;
      readonly line: number;
      readonly damage: 'syntax' | 'too long' | 'truncated' | 'encoding';
      readonly problem: InputProblem;
      /** The text of the damaged object, as far as it was read. */
      readonly text: string;
    };

/**
 * Matches what may stand between objects: white space, a comma, the byte order mark of a joined file, a comment or a
 * fence.
 */
const BETWEEN_OBJECTS = /[ \t\r\n,]+|\xEF\xBB\xBF|(?:\/\/|#|```)[^\n]*\n|\/\*[\s\S]*?\*\//y;
const LAST_LINE_COMMENT = /^(?:\/\/|#|```)/;
/** Matches the start of an array of objects, but not a log line such as `[info] started`. */
const ARRAY_OF_OBJECTS = /\[[ \t\r\n]*[{\]/#]/y;
/** Matches a `[` with nothing after it yet, or the start of a comment that is not closed. */
const NEEDS_MORE_TEXT = /^(?:\[[ \t\r\n]*$|\/\*)/;
const NOT_ASCII = /[\x80-\xFF]/;
/** An object of this length is not searched for its end after every chunk, which would take quadratic time. */
const LONG_OBJECT = 64 * 1024;

export class JsonLines {
  private readonly maxBytes: number;
  private readonly limits: JsonLimits;
  private readonly transcoder = new Utf8Transcoder();
  /** The beginning of the file, for `otherFormat`. */
  private head: Uint8Array = new Uint8Array(0);
  /** An error of the encoding has ended the reading. */
  private isStopped = false;
  private hasEnded = false;
  /** The bytes that are not read yet, each as one character. So a wrong byte damages only its own object. */
  private unread = '';
  private line = 1;
  /** How far the next object is indented. */
  private indentation = 0;
  /** Whether the objects are the items of an outer array. `possible`: a `[` would now open such an array. */
  private outerArray: 'possible' | 'open' | 'no' = 'possible';
  /** The rest of an object that was too long is still to come. */
  private isSkipping = false;
  /** How much of the next object has been searched for its end in vain. */
  private searched = 0;
  /** The line on which the last object has begun. */
  private lastLine = 0;

  constructor(maxBytes: number = LIMITS.traceLineBytes, rules: JsonLimits = {}) {
    this.maxBytes = maxBytes;
    /** Large integers are rounded, because a vendor's own fields may hold them, and such lines are never hashed. */
    this.limits = { bytes: maxBytes, integers: 'rounded', syntax: 'with comments', ...rules };
  }

  /** Yields the objects that this chunk completes. */
  *write(chunk: Uint8Array): Generator<JsonLine> {
    if (this.isStopped) return;
    const bytes = this.transcoder.write(chunk, this.hasEnded);
    if (!bytes.ok) {
      this.isStopped = true;
      for (const problem of bytes.problems) yield { ok: false, line: this.line, damage: 'encoding', problem, text: '' };
      return;
    }
    const { buffer, byteOffset, length } = bytes.value;
    if (this.head.length < HEAD_BYTES) this.head = concatenatedBytes([this.head, bytes.value.subarray(0, HEAD_BYTES)]);
    this.unread += Buffer.from(buffer, byteOffset, length).toString('latin1');
    for (let next = this.next(); next !== undefined; next = this.next()) yield next;
  }

  /** Yields what is left when the file ends: a last line without a line break, or an object that is cut off. */
  *end(): Generator<JsonLine> {
    this.hasEnded = true;
    yield* this.write(new Uint8Array(0));
    if (this.isStopped || this.isSkipping) return;
    const rest = LAST_LINE_COMMENT.test(this.unread) ? '' : this.unread;
    const isCutOff = rest.startsWith('{') && extentOfObject(rest) === 'cut off';
    if (isCutOff) yield this.truncated('its last object is not whole JSON', rest);
    else if (rest !== '' && !NEEDS_MORE_TEXT.test(rest)) yield this.parse(rest);
    else if (rest !== '' || this.outerArray === 'open') yield this.truncated('an array or a comment is not closed', '');
  }

  /** Returns a problem that names the format of the file, if its beginning shows another one than expected. */
  otherFormat(expected: ExpectedFormat): InputProblem | undefined {
    return otherFormatProblem(this.head, expected);
  }

  /** Reads the next object, or returns undefined if more bytes are needed. */
  private next(): JsonLine | undefined {
    if (this.isSkipping && !this.skipDamage()) return undefined;
    this.skipPunctuation();
    // The usual file has one object on each line, which needs no search for its end.
    const isLineShared = this.outerArray === 'open' || this.line === this.lastLine;
    const firstLine = isLineShared ? '' : this.unread.slice(0, this.unread.indexOf('\n') + 1).trimEnd();
    const wholeLine = firstLine.startsWith('{') && firstLine.endsWith('}') ? this.parse(firstLine) : undefined;
    if (wholeLine?.ok === true) {
      this.unread = this.unread.slice(firstLine.length);
      this.searched = 0;
      return wholeLine;
    }
    const length = this.lengthOfNext();
    if (length === undefined && this.unread.length <= this.maxBytes) return undefined;
    const read = this.parse(this.unread.slice(0, length));
    this.searched = 0;
    this.lastLine = this.line;
    if (length === undefined) this.isSkipping = true;
    else this.advance(length);
    return read;
  }

  /** The length of the next object, whole or damaged, or of the next line of other text. Undefined if its end has not come. */
  private lengthOfNext(): number | undefined {
    if (NEEDS_MORE_TEXT.test(this.unread)) return undefined;
    if (!this.unread.startsWith('{')) return this.unread.includes('\n') ? this.unread.indexOf('\n') : undefined;
    const text = this.unread.slice(0, this.maxBytes + 1);
    const canWait = !this.hasEnded && text.length <= this.maxBytes;
    if (canWait && this.searched > LONG_OBJECT && text.length < 2 * this.searched) return undefined;
    this.searched = text.length;
    const extent = extentOfObject(text);
    if (typeof extent === 'number') return extent;
    if (extent === 'cut off' && !this.hasEnded) return undefined;
    const end = this.endOfDamage();
    // The items of an array may share one line, and a `NaN` in one of them must not cost the others.
    return (this.outerArray === 'open' ? endOfBraces(text.slice(0, end)) : undefined) ?? end;
  }

  /**
   * Finds the end of a damaged object. A crash can cut a line off, so the object ends before the next line that is not
   * indented further.
   */
  private endOfDamage(): number | undefined {
    return new RegExp(`\\n[ \\t]{0,${this.indentation}}[^\\s}]`).exec(this.unread)?.index;
  }

  /** Discards more of an object that was too long, and returns whether that object has ended. */
  private skipDamage(): boolean {
    const end = this.endOfDamage();
    const { indentation } = this;
    const keptForNextChunk = indentation + 1;
    this.advance(end ?? Math.max(0, this.unread.length - keptForNextChunk));
    this.indentation = indentation;
    this.isSkipping = end === undefined;
    return !this.isSkipping;
  }

  private skipPunctuation(): void {
    const lengthOf = (pattern: RegExp): number => {
      pattern.lastIndex = 0;
      return pattern.test(this.unread) ? pattern.lastIndex : 0;
    };
    while (!this.unread.startsWith('{')) {
      const opens = this.outerArray === 'possible' && lengthOf(ARRAY_OF_OBJECTS) > 0;
      const closes = this.outerArray === 'open' && this.unread.startsWith(']');
      if (opens || closes) this.outerArray = opens ? 'open' : 'possible';
      const length = opens || closes ? 1 : lengthOf(BETWEEN_OBJECTS);
      if (length === 0) return;
      this.advance(length);
    }
  }

  /** Consumes so many characters, and updates `line` and `indentation`. */
  private advance(length: number): void {
    const passed = this.unread.slice(0, length);
    for (let at = passed.indexOf('\n'); at !== -1; at = passed.indexOf('\n', at + 1)) {
      this.line += 1;
      this.indentation = 0;
    }
    const lastLine = passed.slice(passed.lastIndexOf('\n') + 1);
    if (lastLine.trim() === '') this.indentation += lastLine.length;
    this.unread = this.unread.slice(length);
  }

  private parse(characters: string): JsonLine {
    const { line } = this;
    if (this.outerArray === 'possible') this.outerArray = 'no';
    if (characters.length > this.maxBytes) {
      const reason = `The line is longer than ${this.maxBytes} bytes.`;
      const problem = { pointer: '', reason, remedy: 'Write one object a line, with a line break after each.' };
      return { ok: false, line, damage: 'too long', problem, text: '' };
    }
    const json = NOT_ASCII.test(characters)
      ? parseJson(Buffer.from(characters, 'latin1'), this.limits)
      : parseJsonText(characters, this.limits);
    if (json.ok && isJsonObject(json.value)) return { ok: true, line, value: json.value };
    const [problem = NO_OBJECT] = json.ok ? [] : json.problems;
    /** The parser counts lines from the beginning of the object. */
    const reason = problem.reason.replace(/^line (\d+), /, (_, n) =>
      n === '1' ? '' : `line ${line + Number(n) - 1}, `,
    );
    return { ok: false, line, damage: 'syntax', problem: { ...problem, reason }, text: decoded(characters) };
  }

  private truncated(what: string, characters: string): JsonLine {
    const reason = `The file is truncated: ${what}.`;
    const problem = {
      pointer: '',
      reason,
      remedy: 'Record to the end, or remove the last line and judge what is left.',
    };
    return { ok: false, line: this.line, damage: 'truncated', problem, text: decoded(characters) };
  }
}

const decoded = (characters: string): string => Buffer.from(characters, 'latin1').toString();

/** The length of a whole object, or why it has none. */
type Extent = number | 'cut off' | 'damaged';

/** Deeper than any reader allows, and shallow enough for the parser's recursion. */
const DEEPEST = 1_000;

/** Finds the end of the JSON object with which `text` begins. */
function extentOfObject(text: string): Extent {
  let extent: Extent = 'cut off';
  let depth = 0;
  /** The parser can only be stopped by an exception. */
  const stop = (found: Extent): never => {
    extent = found;
    throw STOP;
  };
  const begin = (): void => {
    if (++depth > DEEPEST) stop('damaged');
  };
  const end = (offset: number): void => {
    if (--depth === 0) stop(offset < text.length ? offset + 1 : 'cut off');
  };
  const onError = (_code: unknown, offset: number, length: number): never =>
    stop(offset + length < text.length ? 'damaged' : 'cut off');
  try {
    const visitor = { onObjectBegin: begin, onArrayBegin: begin, onObjectEnd: end, onArrayEnd: end, onError };
    visit(text, visitor, { allowTrailingComma: true });
  } catch (thrown) {
    if (thrown !== STOP) throw thrown;
  }
  return extent;
}

/** The length up to the brace that closes the first one, whatever stands between the two. */
function endOfBraces(text: string): number | undefined {
  const scanner = createScanner(text);
  for (let depth = 0; scanner.getPosition() < text.length;) {
    scanner.scan();
    const first = text[scanner.getTokenOffset()];
    if (first === '{') depth += 1;
    if (first === '}' && --depth === 0) return scanner.getPosition();
  }
  return undefined;
}

const STOP = new Error('The parser has found the end of the object.');

const NO_OBJECT: InputProblem = {
  pointer: '',
  reason: 'The line is JSON, but no object.',
  remedy: 'Write one JSON object a line.',
};
