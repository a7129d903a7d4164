/**
 * Reads the output of a program as numbered lines of UTF-8. Blank lines are counted and skipped. A line that is too long, is not UTF-8 or
 * is cut off by the end of the output is reported once, and the reader goes on with the next line.
 */
import { excerpt, MAX_EXCERPT } from '../../model/excerpt.ts';
import { LineSplitter } from '../../model/files/line-splitter.ts';

export const MAX_WIRE_LINE_BYTES: number = 2 ** 20;

const SPACE = 0x20;
const CARRIAGE_RETURN = 0x0d;

/** A message for a program. JSON may have U+2028 and U+2029 as they are, but readers such as Node's readline end a line there. */
export const lineOfJson = (json: string): string =>
  `${json.replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029')}\n`;

/** The first line has the number 1. */
export interface LineListener {
  onLine(text: string, lineNumber: number): void;
  /** `quoted` is the beginning of the line, in a form that is safe to print. */
  onBadLine?(lineNumber: number, quoted: string, why: string): void;
}

export class LineReader {
  private readonly listener: LineListener;
  private readonly maximumLine: number;
  private readonly splitter: LineSplitter;
  private readonly decoder = new TextDecoder('utf-8', { fatal: true });
  /** The number of the line that is being read. */
  private lineNumber = 1;

  constructor(listener: LineListener, maximumLine: number = MAX_WIRE_LINE_BYTES) {
    this.maximumLine = maximumLine;
    this.splitter = new LineSplitter(maximumLine);
    this.listener = listener;
  }

  write(chunk: Uint8Array): void {
    for (const split of this.splitter.feed(chunk)) {
      if (split.kind === 'line') this.passOn(split.bytes);
      else this.reportBadLine(split.beginning, `a line is longer than ${this.maximumLine} bytes`);
      this.lineNumber++;
    }
  }

  /** Call this at the end of the output. Any bytes after the last line break are half a message. */
  end(): void {
    const rest = this.splitter.rest();
    if (rest !== undefined) this.reportBadLine(rest, 'the output ends in the middle of a line');
  }

  private passOn(bytes: Uint8Array): void {
    const isBlank = bytes.every((byte) => byte === SPACE || byte === CARRIAGE_RETURN);
    if (isBlank) return;
    let text: string;
    try {
      text = this.decoder.decode(bytes);
    } catch {
      this.reportBadLine(bytes, 'a line is not UTF-8');
      return;
    }
    this.listener.onLine(text, this.lineNumber);
  }

  private reportBadLine(bytes: Uint8Array, why: string): void {
    this.listener.onBadLine?.(this.lineNumber, quote(bytes), why);
  }
}

/** Returns the beginning of the bytes, with everything but printable ASCII shown as a dot. */
function quote(bytes: Uint8Array): string {
  const shown = String.fromCharCode(...bytes.subarray(0, MAX_EXCERPT)).replaceAll(/[^\x20-\x7e]/g, '.');
  return excerpt(shown, bytes.length);
}
