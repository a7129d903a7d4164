/** Messages to and from an implementation under test, whatever carries them. */

/** Why an implementation cannot be talked to any more, or what it said that is no message. */
export type WireError =
  | { readonly kind: 'closed'; readonly what: string }
  /** To this one request; `isThere`: something came, and it is no message. */
  | { readonly kind: 'no answer'; readonly id: unknown; readonly isThere: boolean; readonly why: string }
  /** `line`: which line of its output, from 1; `quoted`: how it begins. */
  | { readonly kind: 'not a message'; readonly line: number; readonly quoted: string; readonly why: string };

export interface WireListener {
  onMessage(message: unknown): void;
  onError(trouble: WireError): void;
}

/** What may happen to lines on their way to the other end. */
export interface LineFaults {
  /** From now on every line arrives in pieces that are cut inside characters. */
  arriveInPieces(): void;
  /** A line that is no message. */
  sendInvalidLine(line: string): void;
}

export interface Wire {
  send(message: object): void;
  /** No more is heard after it. */
  close(): void;
  /** What has come of an answer that is not complete, as a clause; absent or undefined: nothing. */
  soFar?(id: number): string | undefined;
  /** Only a wire of lines has it. */
  readonly lines?: LineFaults;
}
