/**
 * A decision log as the harness asks one: a write-once register for each composite (CEF-LOG-01). Stores, and logs in
 * TypeScript, are put behind this interface; logs in other languages answer the same over the wire (`extras/production/conformance/log/contract/`).
 */
import type { Decision } from '../../../model/names.ts';

/** Two registers are the same only if both texts are equal, character by character. */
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

export type Written =
  | { readonly outcome: 'won' }
  /** `value`: what the register holds. Without it the writer knows only that it came too late. */
  | { readonly outcome: 'refused'; readonly value?: Decision };

export interface Held {
  readonly value: 'EMPTY' | Decision;
  /** Who wrote it, if the log keeps that. */
  readonly writer?: string;
}

/** What an answer on the wire says that a register holds. A retired decision counts like any other (AMB-23). */
export function valueIn(answer: {
  readonly value?: unknown;
  readonly retiredValue?: unknown;
}): Held['value'] | undefined {
  const held = answer.value === 'RETIRED' ? answer.retiredValue : answer.value;
  if (held === 'COMMIT' || held === 'ABORT') return held;
  return answer.value === 'EMPTY' ? 'EMPTY' : undefined;
}

/** A setting of the store that decides whether it keeps its promises, as `finality doctor log` shows it. */
export interface Setting {
  readonly name: string;
  readonly value: string;
  /** What goes wrong with this value; absent if it is right. */
  readonly risk?: string;
  /** Why the value could not be read. Durability is not judged then. */
  readonly unread?: string;
  /** What to do; only with `risk` or `unread`. */
  readonly remedy?: string;
}

/**
 * If an outcome is not known, for example because the connection was lost, the call throws: the write may have taken
 * effect. It must never be answered as refused then.
 */
export interface DecisionLog {
  readonly name?: string;
  readonly version?: string;
  /** Its `registerId`, if each read and write proves that the store still has it. */
  readonly identity?: string;
  /** All its data is in the folder that it was given, so a crash needs no other command. */
  readonly keepsInFolder?: boolean;
  /** The only write: it wins if the register is empty. */
  write(register: Register, value: Decision, writer: Writer): Promise<Written & FromLog>;
  read(register: Register): Promise<Held & FromLog>;
  /** Removes registers of a test run. */
  remove?(registers: readonly Register[]): Promise<void>;
  settings?(): Promise<readonly Setting[]>;
  close?(): Promise<void>;
}
