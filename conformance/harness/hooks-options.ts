/**
 * The options with which a user's test tells the suite for hooks what lies behind those hooks. These types are public. For example:
 *
 *     { ledger: { open, balance },             // how the suite makes a test account, and reads its balance
 *       provider: { run: 'node wallet.js' },   // the HTTP service that the hooks call
 *       database: { kind: 'postgres', setup }, // the store of the hooks, or of that service
 *       always: () => sumOfEntries() === 0 }   // an invariant of the books
 *
 * The service and each store have two URLs. The hooks get the URL of a relay, which injects faults. The functions in these options get
 * the direct URL, in a `BooksSetting`.
 */

/** Where the books of the present case are. */
export interface BooksSetting {
  readonly dataDir: string;
  /** The direct URL of the option `database`, or of its first store. It is empty without that option. */
  readonly databaseUrl: string;
  /** Only if the option `database` has several stores: the same for each of them, by its name. */
  readonly databaseUrls?: Readonly<Record<string, string>>;
  /** The direct URL of the option `provider`. It is empty without that option. */
  readonly providerUrl: string;
}

export interface LedgerAccount extends BooksSetting {
  readonly account: string;
  readonly currency: string;
}

/** An amount in minor units, such as cents, in any form in which a database client returns it. Null, which is the sum of no rows, counts as 0. */
export type LedgerAmount = number | bigint | string | { toFixed(): string } | null;

export interface LedgerBalance {
  /** What can still be reserved. */
  readonly free: LedgerAmount;
  /** The sum of the open reservations. */
  readonly held?: LedgerAmount | undefined;
  /** The sum of the payments. */
  readonly paid?: LedgerAmount | undefined;
  /** The pots of the account, such as `{ cash, bonus }`. Orders that were all released must leave each as it was. */
  readonly parts?: Readonly<Record<string, LedgerAmount>> | undefined;
}

/** The balance of a processor of cards, whose accounts have no funds that could run out. */
export interface LedgerTotals {
  readonly free?: undefined;
  /** The sum of the open reservations. */
  readonly held: LedgerAmount;
  /** The sum of the payments. */
  readonly paid: LedgerAmount;
}

export interface Ledger {
  /** Makes an unused account with these funds. If it returns a string, a number or a bigint, that is the account's id from then on. */
  open(account: LedgerAccount & { readonly funds: number }): unknown;
  balance(account: LedgerAccount): LedgerBalance | LedgerTotals | PromiseLike<LedgerBalance | LedgerTotals>;
  /**
   * Adds `amount` to the free funds of the account, by the code with which your application does that. The suite then pauses each hook in
   * the middle of its work, and runs such a top-up meanwhile. It may throw after a conflict.
   */
  deposit?(topUp: LedgerAccount & { readonly amount: number }): unknown;
  /** All that the payees and the house have got in this currency, with fees and payouts, less refunds. It must grow by exactly what is paid. */
  received?(books: BooksSetting & { readonly currency: string }): LedgerAmount | PromiseLike<LedgerAmount>;
  /** The act that takes this amount from the account. The default is `{ amount, currency, account }`. */
  act?(order: { readonly account: string; readonly amount: number; readonly currency: string }): object;
  /** The most that an account can have, such as the seats of a hall. It must be 20 or more, and the default is 1,000,000. */
  readonly maxFunds?: number | undefined;
  /**
   * How many payments the case `hooks-many-orders` makes on one account. The default is 110. The default is 0 if the hooks may
   * call a real provider's sandbox: with the option `yesSandbox`, and if they are known to call another machine.
   */
  readonly pastOrders?: number | undefined;
}

/** A server that the harness starts, so that it can move the server's clock: SQL's `now()`, or the TTLs of Redis. */
export interface StartedDatabase {
  readonly kind: 'postgres' | 'mysql' | 'redis';
  /** Makes the tables, once in each process. A command gets the URL in DATABASE_URL. */
  readonly setup?: string | ((setting: { readonly databaseUrl: string }) => unknown);
}

/** Several stores by their names, such as `{ books: { kind: 'postgres', setup }, cache: { kind: 'redis' } }`. */
export type NamedStores = Readonly<Record<string, string | StartedDatabase>>;

/** An HTTP service that the harness starts, so that it can move the service's clock. */
export interface StartedProvider {
  /** The command. It must listen on 127.0.0.1, at the port in the variable `PORT`. */
  readonly run: string;
  /**
   * All processes of the service are killed and started again: between two calls, and with a `database` and a `ledger` also at its writes.
   * `false` switches that off. By default, a service that survives no restart gets a warning, and with `true` it fails.
   */
  readonly kills?: boolean | undefined;
  /**
   * How many copies of the command run at once, each with its own `PORT`. Concurrent calls go to different replicas, and the calls of one order
   * alternate. More than one need a `database` and a `ledger`, and with those the default is 2.
   */
  readonly replicas?: number | undefined;
}

export interface HooksOptions {
  /** For hooks: how an account is opened, and how its balance is read. */
  readonly ledger?: Ledger | undefined;
  /** For hooks: the URL of the HTTP service that they call, or its command. The requests of the hooks meet races and faults. */
  readonly provider?: string | StartedProvider | undefined;
  /** For hooks: how many processes of a module or a command run at once. Concurrent calls go to different ones. The default is 2 with a `database` and a `ledger`, and else 1. */
  readonly replicas?: number | undefined;
  /**
   * For hooks: the URL of their store, with one host and a port, or a server to start, or several of those by name. What the hooks, or
   * a service that the test starts, send there meets races and faults.
   */
  readonly database?: string | StartedDatabase | NamedStores | undefined;
  /** For hooks: weeks pass without a fence, also on a store or service that runs already. That removes the protection of your data: your jobs may really delete it. */
  readonly longSkips?: boolean | undefined;
  /** For hooks: it throws, or returns false, if their books do not add up. */
  readonly always?: ((setting: BooksSetting) => unknown) | undefined;
}

export const HOOKS_OPTIONS = [
  'ledger',
  'provider',
  'database',
  'replicas',
  'longSkips',
  'always',
] as const satisfies readonly (keyof HooksOptions)[];

/** Returns the names of the options that are given. */
export const hooksOptionsIn = (options: HooksOptions): string[] =>
  HOOKS_OPTIONS.filter((name) => options[name] !== undefined);

/** The name of a store that is the whole option `database`. */
export const UNNAMED = '';

/** Returns the words by which a CI policy demands that the test has this store. */
export const demandForStore = (name: string): string => `the store ${name}`;

/** The stores of the option `database` with their names. It does not check them. */
export function storesIn({ database }: HooksOptions): readonly (readonly [string, string | StartedDatabase])[] {
  if (database === undefined) return [];
  // One store is a URL, or an object with `kind` or `setup`. So a named store cannot be called "kind" or "setup".
  const names = typeof database === 'object' ? Object.keys(database ?? {}) : [];
  const isOneStore = names.length === 0 || names.includes('kind') || names.includes('setup');
  return isOneStore ? [[UNNAMED, database as string | StartedDatabase]] : Object.entries(database as NamedStores);
}
