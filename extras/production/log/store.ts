/**
 * Defines what the adapter of a store, such as postgres.ts, must provide, and the helpers that adapters share. `Store.open` returns an `OpenStore`, whose
 * `read` and `write` the suite tests. A store that is fit for production also has `lasting`, whose operations check the log's identity; pinned.ts builds a log
 * on that.
 */

import type { Address } from '../../../conformance/io/address.ts';
import type { DecisionLog, Held, Register, Setting } from '../../../conformance/kit/contract/decision-log.ts';
import type { Tls, TlsDefaults } from './tls.ts';
import type { StoreUrl, UrlDefaults } from './url.ts';

/** This reserved register holds the identity of a production log, as the name of its writer. */
export const IDENTITY_REGISTER: Register = { compositeId: 'the identity of this log', compositeDigest: 'none' };

/** What a production log needs of its store. Each function is one atomic operation, and `identity` is undefined in a new log. */
export interface ProductionLogAccess {
  read(register: Register): Promise<{ readonly held: Held; readonly identity: string | undefined }>;
  /** Writes durably if the register is empty and the log has this identity, and returns whether it has written. */
  write(register: Register, entry: Required<Held>, identity: string | undefined): Promise<boolean>;
  /** A store has this if its settings differ from those of an ordinary connection. */
  settings?(): Promise<readonly Setting[]>;
}

/** A store as a running system has opened it. */
export type ProductionStore = Omit<DecisionLog, 'read' | 'write'> & { readonly lasting: ProductionLogAccess };

/** SQL for {@link ProductionLogAccess}, whose parameters 1 to 5 are id, digest, value, writer and identity. `read` gives exactly one row. */
export function productionLogSql(
  table: string,
  parameter: (number: number) => string,
): { readonly read: string; writeIf(condition: string): string } {
  const identity = `SELECT writer FROM ${table} WHERE id = '${IDENTITY_REGISTER.compositeId}' AND digest = '${IDENTITY_REGISTER.compositeDigest}'`;
  const row = `FROM ${table} WHERE id = ${parameter(1)} AND digest = ${parameter(2)}`;
  return {
    read: `SELECT max(value) AS value, max(writer) AS writer, (${identity}) AS identity ${row}`,
    /** Without NOT EXISTS the insert would wait for a concurrent DELETE of all rows, and then win by the identity that it saw before. */
    writeIf: (
      condition,
    ) => `INSERT INTO ${table} SELECT ${parameter(1)}, ${parameter(2)}, ${parameter(3)}, ${parameter(4)}
      WHERE ${condition} AND coalesce((${identity}), '') = ${parameter(5)} AND NOT EXISTS (SELECT 1 ${row}) ON CONFLICT DO NOTHING`,
  };
}

/** Parses the row that `read` of {@link productionLogSql} gives. */
export function parseRegisterRow(row: unknown): Awaited<ReturnType<ProductionLogAccess['read']>> {
  const { value, writer, identity } = Object(row);
  return { held: value === null ? { value: 'EMPTY' } : { value, writer }, identity: identity ?? undefined };
}

export interface OpenStore extends Pick<DecisionLog, 'write' | 'read'> {
  /** The server's name, if it differs from the store's title, as with Valkey. */
  readonly title?: string;
  /** The server's version. */
  readonly version: string;
  /** The ms after which the store forgets a decision, if it does. */
  readonly keepsMs?: number;
  /** What the adapter has created, as a person would look for it: `the table finality_log_…`. */
  readonly namespace: string;
  settings(): Promise<readonly Setting[]>;
  readonly lasting?: ProductionLogAccess;
  /** Removes all that the adapter has created. It may be called again after an error. */
  remove(): Promise<void>;
  close(): Promise<void>;
}

/** The way to a server. In production it leads straight there; the suite puts a proxy in between, beneath TLS. */
export interface Route {
  /** Where to connect to. */
  readonly via: Address;
  /** Which server is reached there now. */
  server(): Address;
}

/** How a client library reaches its server. */
export interface Connection extends Route, Pick<StoreUrl, 'user' | 'password' | 'database' | 'params'> {
  readonly tls: Tls | null;
  /** A call of a production log fails after this long without a response. The default is {@link DEFAULT_STORE_TIMEOUT_MS}. */
  readonly timeoutMs?: number;
}

export const DEFAULT_STORE_TIMEOUT_MS = 5_000;

export interface Store extends UrlDefaults, TlsDefaults {
  readonly title: string;
  /** The schemes of the store's URLs. The first is its name on the command line. */
  readonly schemes: readonly [string, ...string[]];
  /** Describes, by name, the wrong ways of writing or reading that the adapter can imitate. */
  readonly mistakes: Readonly<Record<string, string>>;
  /** `id` ends the name of the table, bucket or prefix. `mistake` is a key of `mistakes`, or undefined for the correct behaviour. */
  open(connection: Connection, id: string, mistake: string | undefined): Promise<OpenStore>;
}

/** A setting that was read. It carries the risk and the remedy only if its value is wrong. */
export const checkedSetting = (name: string, value: string, isWrong: boolean, risk: string, remedy: string): Setting =>
  isWrong ? { name, value, risk, remedy } : { name, value };

/** A setting that the store did not show. */
export const unreadableSetting = (name: string, why: string, remedy: string): Setting => ({
  name,
  value: 'not known',
  unread: why.trim().slice(0, 500),
  remedy,
});

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Closes the client if the store cannot be opened with it. */
export async function closingOnError<T>(close: () => unknown, open: () => Promise<T>): Promise<T> {
  try {
    return await open();
  } catch (error) {
    await close();
    throw error;
  }
}
