/** The options by which a test shows the books of hooks: their money, their service, their store, and an invariant. */

/** Where the books of the present case are. */
export interface BooksSetting {
  readonly dataDir: string;
  /** The URL of the option `database`, on which no faults are injected. It is empty without that option. */
  readonly databaseUrl: string;
  /** The URL of the option `provider`, on which no faults are injected. It is absent without that option. */
  readonly providerUrl?: string;
}

export interface LedgerAccount extends BooksSetting {
  readonly account: string;
  readonly currency: string;
}

/** In minor units, as a driver returns it. Null, which is the sum of no rows, counts as 0. */
export type LedgerAmount = number | bigint | string | { toFixed(): string } | null;

export interface LedgerBalance {
  /** What can still be reserved. */
  readonly free: LedgerAmount;
  /** The sum of the open reservations. */
  readonly held?: LedgerAmount | undefined;
  /** The sum of the payments. */
  readonly paid?: LedgerAmount | undefined;
}

export interface Ledger {
  /** Makes an unused account with these funds. If it returns a string, a number or a bigint, that is the account's id from then on. */
  open(account: LedgerAccount & { readonly funds: number }): unknown;
  balance(account: LedgerAccount): LedgerBalance | PromiseLike<LedgerBalance>;
  /** The act that takes this amount from the account. The default is `{ amount, currency, account }`. */
  act?(order: { readonly account: string; readonly amount: number; readonly currency: string }): object;
}

/** A server that the harness starts, so that it can move the server's clock: SQL's `now()`, or the TTLs of Redis. */
export interface StartedDatabase {
  readonly kind: 'postgres' | 'mysql' | 'redis';
  /** Makes the tables, once in each process. A command gets the URL in DATABASE_URL. */
  readonly setup?: string | ((setting: { readonly databaseUrl: string }) => unknown);
}

/** An HTTP service that the harness starts, so that it can move the service's clock. No kill hits the service. */
export interface StartedProvider {
  /** The command. It must listen on 127.0.0.1, at the port in the variable `PORT`. */
  readonly run: string;
}

export interface HooksOptions {
  /** For hooks: how an account is opened, and how its balance is read. */
  readonly ledger?: Ledger | undefined;
  /** For hooks: the URL of the HTTP service that they call, or its command. Their requests to `providerUrl` meet races and faults. */
  readonly provider?: string | StartedProvider | undefined;
  /** For hooks: how many processes of a module or a command run at once. Concurrent calls go to different ones. The default is 1. */
  readonly replicas?: number | undefined;
  /** For hooks: the URL of their store, with one host and a port, or a server to start. What they send to `databaseUrl` meets races and faults. */
  readonly database?: string | StartedDatabase | undefined;
  /** For hooks: it throws, or returns false, if their books do not add up. */
  readonly always?: ((setting: BooksSetting) => unknown) | undefined;
}

export const HOOKS_OPTIONS = [
  'ledger',
  'provider',
  'database',
  'replicas',
  'always',
] as const satisfies readonly (keyof HooksOptions)[];

/** The names of those that are given. */
export const hooksOptionsIn = (options: HooksOptions): string[] =>
  HOOKS_OPTIONS.filter((name) => options[name] !== undefined);
