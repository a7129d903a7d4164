/**
 * Splits a stream of bytes into lines. It holds at most one line, and that only up to a limit: a file without line
 * breaks cannot fill the memory.
 */

const LINE_BREAK = 0x0a;

export type SplitLine =
  | { readonly kind: 'line'; readonly bytes: Uint8Array }
  /** The line exceeds the limit and is skipped. `beginning` is the first piece of the line, for a message to quote. */
  | { readonly kind: 'too long'; readonly beginning: Uint8Array };

export class LineSplitter {
  private readonly limit: number;
  /** Pieces of the incomplete line, copied because the caller may reuse its buffer. */
  private pieces: Uint8Array[] = [];
  private heldBytes = 0;
  /** The rest of a line that was too long is still to come. */
  private isSkipping = false;

  constructor(limit: number) {
    this.limit = limit;
  }

  /** The lines that this chunk completes, without their line breaks. */
  *feed(chunk: Uint8Array): Generator<SplitLine> {
    let from = 0;
    for (;;) {
      const end = chunk.indexOf(LINE_BREAK, from);
      const piece = chunk.subarray(from, end === -1 ? chunk.length : end);
      if (this.isSkipping || this.heldBytes + piece.length > this.limit) {
        const beginning = this.pieces[0] ?? piece;
        this.clear();
        if (!this.isSkipping) yield { kind: 'too long', beginning };
        this.isSkipping = end === -1;
        if (this.isSkipping) return;
        from = end + 1;
        continue;
      }
      if (end === -1) {
        if (piece.length > 0) this.pieces.push(new Uint8Array(piece));
        this.heldBytes += piece.length;
        return;
      }
      yield { kind: 'line', bytes: this.join(piece) };
      from = end + 1;
    }
  }

  /** The bytes after the last line break, if there are any. */
  rest(): Uint8Array | undefined {
    return this.heldBytes === 0 ? undefined : this.join(new Uint8Array(0));
  }

  private join(last: Uint8Array): Uint8Array {
    if (this.heldBytes === 0) return last;
    const line = new Uint8Array(this.heldBytes + last.length);
    let at = 0;
    for (const piece of [...this.pieces, last]) {
      line.set(piece, at);
      at += piece.length;
    }
    this.clear();
    return line;
  }

  private clear(): void {
    this.pieces = [];
    this.heldBytes = 0;
  }
}
