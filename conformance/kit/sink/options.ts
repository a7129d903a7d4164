/**
 * The options from which a sink is made, and the interface of a sink. The comments on the fields of `SinkOptions` are copied into
 * docs/extras/production/sidecar.md.
 */
import type { VerificationKey } from '../../../model/json/signature.ts';
import type { DecisionLog, Setting } from '../contract/decision-log.ts';
import type { Hooks } from './hooks.ts';

/** One record of a journal. Key and value are JSON texts. */
export interface Row {
  readonly key: string;
  /** Null removes the row. */
  readonly value: string | null;
  /** True if unfinished work depends on the row, so that it is loaded at a start. */
  readonly isLive: boolean;
}

/** Where a journal is kept. It has one writer, and a call that rejects stops the sink permanently. */
export interface JournalStore {
  load(which: 'live' | 'all'): Promise<readonly Row[]>;
  /** Returns those of these rows that exist. A store without this method loads all rows at a start, and they stay in memory. */
  read?(keys: readonly string[]): Promise<readonly Row[]>;
  /** Writes all rows or none. It resolves once they are durable, and is not called again before that. */
  write(rows: readonly Row[]): Promise<void>;
  /** Resolves if the store finds between two calls that it is not the writer any more. */
  readonly lost?: Promise<Error>;
  /** Why rows may be missing, if the store has found a sign of that when it was opened. */
  readonly signOfLoss?: string;
  /** The settings of its server that decide whether a write is kept. */
  settings?(): Promise<readonly Setting[]>;
  close?(): Promise<void>;
}

/** A clock whose times are in ms since 1970. */
export interface SinkClock {
  now(): number;
  /** Calls `fire` once the clock shows `time`. The result cancels that. */
  at(time: number, fire: () => void): () => void;
}

/** An operator must look at a composite, or at the journal. docs/extras/production/sidecar.md lists each `reasonCode`. */
export interface Alert {
  /** It is empty if the alert is about the whole journal. */
  readonly compositeId: string;
  readonly reasonCode: string;
  readonly message: string;
  /** The ids of the child and its handle are absent if the alert is about the whole journal. */
  readonly childId?: string;
  readonly handleId?: string;
  /** The next three fields are what the hooks got under these names. They are also absent if the journal has lost them. */
  readonly key?: string;
  readonly reservationId?: string;
  readonly reservationReference?: string;
  /** For a compensation whose fate is unknown, this is the `compositeId` of the effect. The other ids are then that effect's. */
  readonly parent?: string;
}

export interface SinkOptions {
  /** The name that handles are issued for. */
  readonly sinkId: string;
  /** Your hooks: `reserve`, `post`, `release` and `lookup`, or only `post` and `lookup`. `reverse` is optional. */
  readonly hooks: Hooks;
  /** What `openJournal` returns, or a `JournalStore` of your own. */
  readonly journal: JournalStore;
  /**
   * A log of `composite-finality/log`, or its URL, or the `http(s)://` URL of a log server. An object of your own must name
   * itself, by `identity` or by a `registerId` in its responses.
   */
  readonly log: Pick<DecisionLog, 'read' | 'write' | 'identity' | 'settings'> | string;
  /** The keys that handles are verified with, as JWKs. */
  readonly keys: readonly VerificationKey[];
  /** It is called with each alert. If it throws, it is called again later. */
  readonly alert: (alert: Alert) => void | Promise<void>;
  /** It is told of failures that the sink copes with by itself, such as a hook that throws. */
  readonly warn?: (what: string, error: unknown, about: { compositeId?: string; childId?: string }) => void;
  /** The names of settings of the log or the journal that can lose a write, and that you accept. */
  readonly acceptSettings?: readonly string[];
  /** Another clock than the machine's. */
  readonly clock?: SinkClock;
  /** The pause between two attempts at the log or the provider. The default is 1,000. */
  readonly retryMs?: number;
  /** After this silence, a hook counts as unknown, and the log as unreachable. The default is 10,000. */
  readonly timeoutMs?: number;
  /** How much longer than its promise a reservation must last, for HOLD and for the post. The default is an hour. */
  readonly graceMs?: number;
  /** After so long, a post or a release that is not confirmed raises an alert. The default is a minute. */
  readonly alertAfterMs?: number;
}

export const TIMEOUT_MS = 10_000;
export const ALERT_AFTER_MS = 60_000;
export const GRACE_MS = 3_600_000;

/** The options as the parts of the kit use them. */
export interface KitDependencies
  extends Required<Pick<SinkOptions, 'sinkId' | 'hooks' | 'alert' | 'warn' | 'graceMs' | 'alertAfterMs'>> {
  readonly name: string;
  readonly store: JournalStore;
  /** Calls `log.read` or `log.cas`, as docs/adapter.md defines them. */
  askLog(method: string, params: object): Promise<unknown>;
  /** True if the user has passed the log as an object, and not as a URL. A journal may then know registers without the log's identity. */
  readonly isLogAnObject?: boolean;
  /** After so long, `withTimeout` rejects. It is absent on the harness's clock. */
  readonly timeoutMs?: number;
  /** Returns the result, or rejects after `timeoutMs`. */
  withTimeout<T>(answer: T | Promise<T>): T | Promise<T>;
  close(): Promise<void>;
}

export interface Sink {
  /** Serves a method of docs/adapter.md. It rejects with an error that has the `code` and `data` of JSON-RPC. */
  handle(method: string, params: unknown): Promise<object>;
  /** Resolves if the journal has failed. The sink does nothing any more; make a new one. */
  readonly failed: Promise<Error>;
  /** Stops the timers, drops the work that has not begun, waits for the rest, and closes the journal. */
  close(): Promise<void>;
}
