/**
 * The interface of a decision log: one write-once register for each composite (CEF-LOG-01). The logs in real stores implement it, and so does a
 * user's log in TypeScript. A log in another language serves the same operations over the wire (`extras/production/conformance/log/contract/`).
 */
import type { Decision } from '../../../model/names.ts';

/** Names a register. Two registers are the same only if both strings are equal, character by character. */
export type Register = {
  readonly compositeId: string;
  readonly compositeDigest: string;
};

export interface Writer {
  readonly name: string;
  /** A child may write ABORT only. */
  readonly role: 'coordinator' | 'child';
}

/**
 * `registerId` identifies the whole log, despite its name. A log that has no `identity` gives it with each response.
 */
export interface FromLog {
  readonly registerId?: string;
}

/** The result of a write. */
export type Written =
  | { readonly outcome: 'won' }
  /** `value` is what the register holds. Without it, the writer knows only that it came too late. */
  | { readonly outcome: 'refused'; readonly value?: Decision };

/** The result of a read: what the register holds. */
export interface Held {
  readonly value: 'EMPTY' | Decision;
  /** Who has written the value, if the log keeps that. */
  readonly writer?: string;
}

/** Returns the value in a response of the log, or undefined if it has no valid one. A RETIRED register's decision counts like any other (AMB-23). */
export function valueInLogResponse(answer: {
  readonly value?: unknown;
  readonly retiredValue?: unknown;
}): Held['value'] | undefined {
  const held = answer.value === 'RETIRED' ? answer.retiredValue : answer.value;
  if (held === 'COMMIT' || held === 'ABORT') return held;
  return answer.value === 'EMPTY' ? 'EMPTY' : undefined;
}

/** A setting of a store that decides whether it keeps acknowledged writes, such as `fsync`. `finality doctor log` shows these. */
export interface Setting {
  readonly name: string;
  readonly value: string;
  /** What can go wrong with this value. It is absent if the value is safe. */
  readonly risk?: string;
  /** Why the value could not be read. Durability is not checked then. */
  readonly unread?: string;
  /** What the user should do. It is given only with `risk` or `unread`. */
  readonly remedy?: string;
}

/**
 * If the outcome of a call is not known, for example because the connection was lost, the call must throw. It must never return `refused` then, since
 * the write may have taken effect.
 */
export interface DecisionLog {
  readonly name?: string;
  readonly version?: string;
  /** The log's `registerId`. Give it only if each read and write proves that the store still has this identity. */
  readonly identity?: string;
  /** True if all the log's data is in the folder that it was given, so that a test of a crash needs no other command. */
  readonly keepsInFolder?: boolean;
  /** Writes the value by compare-and-swap. The write wins only if the register is empty. */
  write(register: Register, value: Decision, writer: Writer): Promise<Written & FromLog>;
  read(register: Register): Promise<Held & FromLog>;
  /** Removes registers of a test run. */
  remove?(registers: readonly Register[]): Promise<void>;
  settings?(): Promise<readonly Setting[]>;
  close?(): Promise<void>;
}
