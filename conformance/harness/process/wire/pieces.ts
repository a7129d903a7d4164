/**
 * A fault for targets on stdio: each line is written in pieces that are cut inside UTF-8 characters, as a busy pipe may deliver it. A target that decodes each
 * chunk by itself then garbles the text. Lines keep their order.
 */
import { setTimeout } from '../../../io/timers.ts';

const MAX_PIECES = 4;
/** Long enough for the other end to read each piece by itself. */
const PAUSE_MS = 5;

export class SplitLineWriter {
  private readonly write: (bytes: Buffer) => void;
  private last: Promise<void> = Promise.resolve();

  constructor(write: (bytes: Buffer) => void) {
    this.write = write;
  }

  send(line: string): void {
    this.last = this.last.then(async () => {
      for (const piece of splitInsideCharacters(Buffer.from(line))) {
        this.write(piece);
        await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
      }
    });
  }
}

/** Cuts a line before its first few UTF-8 continuation bytes (`10xxxxxx`). A line in ASCII stays in one piece. */
export function splitInsideCharacters(line: Buffer): readonly Buffer[] {
  const cuts = [...line.keys()].filter((at) => ((line[at] ?? 0) & 0xc0) === 0x80).slice(0, MAX_PIECES - 1);
  return [0, ...cuts].map((from, index) => line.subarray(from, cuts[index] ?? line.length));
}
