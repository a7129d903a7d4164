/**
 * Lines of UTF-8 out of chunks of bytes, none longer than it may be; what is too long or no text is reported, once per
 * line.
 */
import { excerpt, MAX_EXCERPT } from '../../model/excerpt.ts';

export const MAXIMUM_LINE = 2 ** 20;
const NEWLINE = 0x0a;

export interface LineEars {
  /** `number`: from 1. */
  line(text: string, number: number): void;
  bad(number: number, quoted: string, why: string): void;
}

export class Lines {
  private readonly ears: LineEars;
  private parts: Buffer[] = [];
  private length = 0;
  private number = 1;
  private skipping = false;
  private readonly decoder = new TextDecoder('utf-8', { fatal: true });

  constructor(ears: LineEars) {
    this.ears = ears;
  }

  write(chunk: Buffer): void {
    let from = 0;
    for (let at = chunk.indexOf(NEWLINE); at >= 0; at = chunk.indexOf(NEWLINE, from)) {
      this.add(chunk.subarray(from, at));
      this.endLine();
      from = at + 1;
    }
    this.add(chunk.subarray(from));
  }

  /** What is left when the stream ends is half a message. */
  end(): void {
    if (this.length > 0 && !this.skipping)
      this.ears.bad(this.number, quote(Buffer.concat(this.parts)), 'the output ends in the middle of a line');
    this.parts = [];
    this.length = 0;
  }

  private add(part: Buffer): void {
    if (this.skipping || part.length === 0) return;
    this.length += part.length;
    if (this.length <= MAXIMUM_LINE) {
      this.parts.push(part);
      return;
    }
    this.ears.bad(this.number, quote(this.parts[0] ?? part), `a line is longer than ${MAXIMUM_LINE} bytes`);
    this.skipping = true;
    this.parts = [];
  }

  private endLine(): void {
    const bytes = this.parts.length === 1 ? (this.parts[0] as Buffer) : Buffer.concat(this.parts);
    const { skipping, number } = this;
    this.parts = [];
    this.length = 0;
    this.skipping = false;
    this.number++;
    if (skipping || bytes.every((byte) => byte === 0x20 || byte === 0x0d)) return;
    let text: string;
    try {
      text = this.decoder.decode(bytes);
    } catch {
      this.ears.bad(number, quote(bytes), 'a line is not UTF-8');
      return;
    }
    this.ears.line(text, number);
  }
}

/** The beginning, with everything but printable ASCII shown as a dot. */
export function quote(bytes: Buffer): string {
  const shown = bytes
    .subarray(0, MAX_EXCERPT)
    .toString('latin1')
    .replaceAll(/[^\x20-\x7e]/g, '.');
  return excerpt(shown, bytes.length);
}
