/** A wire carries messages to and from a target, whether by pipes, by HTTP, or by function calls. */

export type WireError =
  /** The wire has ended. `what` says how, as in "it exited with code 1". */
  | { readonly kind: 'closed'; readonly what: string }
  /** The request `id` will get no response. `isThere` is true if the target did respond, but not with a message. */
  | { readonly kind: 'no answer'; readonly id: unknown; readonly isThere: boolean; readonly why: string }
  /** A line of the target's output is no message. `line` counts from 1, and `quoted` is the beginning of the line. */
  | { readonly kind: 'not a message'; readonly line: number; readonly quoted: string; readonly why: string };

/** Receives what comes over a wire: each `message`, and each error (`trouble`). */
export interface WireListener {
  message(message: unknown): void;
  trouble(error: WireError): void;
}

/** The faults that a case can inject into the lines that it sends to the target. */
export interface LineFaults {
  /** From now on every line arrives in pieces that are cut inside characters. */
  arriveInPieces(): void;
  /** Sends a line that is not a valid message. */
  sayNoMessage(line: string): void;
}

export interface Wire {
  send(message: object): void;
  /** The harness wants no more messages. */
  close(): void;
  /** Describes what has arrived of an incomplete response, for the message of a timeout. Undefined if nothing has arrived. */
  soFar?(id: number): string | undefined;
  /** Absent unless the wire consists of lines. */
  readonly lines?: LineFaults;
}
