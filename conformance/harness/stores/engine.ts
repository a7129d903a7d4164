/**
 * An `Engine` has all that differs between PostgreSQL (`postgres.ts`) and MySQL (`mysql.ts`): how a server is started, the SQL by which it
 * is administered, and the proxy for its wire protocol. The rest of the harness knows only this interface.
 */
import type { Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { Process } from '../../io/launch/process.ts';
import type { StatementResponse } from '../events/events.ts';
import type { StatementValues } from './values.ts';

export interface DatabaseAccount {
  readonly address: { readonly path: string } | { readonly host: string; readonly port: number };
  readonly user: string;
  readonly password: string;
  readonly tls?: ConnectionOptions;
  /** For MySQL on another machine: its public key may be fetched without TLS, although a machine on the way could replace that key. */
  readonly allowPublicKeyRetrieval?: boolean;
}

/** A connection of the harness itself. */
export interface HarnessConnection {
  rows(sql: string): Promise<readonly Readonly<Record<string, unknown>>[]>;
  close(): Promise<void>;
  /** After this call, the connection no longer keeps this process alive. */
  unref(): void;
}

/** One statement of the program. It has not reached the server yet, and the connection waits until the harness sends it or injects a fault. */
export interface Statement {
  readonly text: string;
  readonly isInTransaction: boolean;
  /** Decodes its parameters, and the first row of its response once that has come. Only the wires of SQL have this. */
  readonly values?: () => StatementValues;
  /**
   * Sends it, and resolves with the server's response. The program gets that response only if it `isDelivered`.
   * A wire that can do so awaits `beforeCommit` when the server has executed the statement, and before it commits.
   */
  send(isDelivered: boolean, beforeCommit?: () => Promise<void>): Promise<StatementResponse>;
  /** In place of sending it, responds with the error that the server gives at a failover. The statement takes no effect. */
  fail(): Promise<unknown> | undefined;
  /** In place of sending it, fails the transaction as a conflict with another one does. With `isCommit`, the transaction also ends. */
  readonly conflict?: ((isCommit: boolean) => Promise<unknown>) | undefined;
  /** In place of sending it, responds that its wait for a lock has timed out. This exists only where the transaction goes on after an error. */
  readonly lockTimeout?: () => Promise<unknown>;
  /** True if the statement only marks a step of an XA branch. A conflict shows at the statements inside the branch, so the search tries none here. */
  readonly isXaVerb?: boolean;
  /** Call this after the response. It exists only where a statement can commit the transaction that it is in, as a procedure of MySQL can. */
  readonly hasEndedTransaction?: (() => boolean) | undefined;
}

/** Watches one connection to a server that has other databases. */
export interface StatementGuard {
  loggedIn(user: string): void;
  /** Returns why the statement must not reach the server, or undefined if it may. The reason has no quotation marks, so it can go into SQL. */
  refusalOf(text: string): string | undefined;
  /** Is called with each error that the server returns. */
  failed(code: string, message: string): void;
}

/** One connection of the program: `near` leads to it, and `far` to the server. */
export interface ProxiedConnection {
  readonly near: Socket;
  readonly far: Socket;
  readonly guard?: StatementGuard | undefined;
  /** If set, the program is logged in as this user, who has no password, whichever login the program gives. */
  readonly user?: string | undefined;
  /** Gets the name of the database that the program asks for, and returns the name of the one that the program gets. */
  chooseDatabase(asked: string): string;
  /** Is called with the server's id of the connection, once the login has succeeded. */
  loggedInAs?(id: number): void;
  /** Gets each statement, and must send it or inject a fault. The connection's next statement waits until this resolves. */
  onStatement(statement: Statement): Promise<unknown>;
}

/** A connection whose statements nobody watches. */
export type UnparsedConnection = Pick<ProxiedConnection, 'near' | 'far' | 'chooseDatabase'>;

/** What the harness gives a server that it starts itself. */
export interface ServerWorkspace {
  /** An empty folder that the server may write to. */
  readonly folder: string;
  readonly password: string;
  /** Finds the program among those that are installed, and starts it. */
  start(program: string, words: readonly string[]): Process;
  /** Like `start`, but waits until the program has ended, and throws if it has failed. */
  run(program: string, words: readonly string[], variables?: object): Promise<void>;
}

/** Controls how a replica replays the log of its primary. A *position* is a place in that log. */
export interface Replication {
  /** Returns a position behind all that the primary has committed. */
  positionOf(primary: HarnessConnection): Promise<string>;
  /** Returns false once the replica has replayed the log up to this position, or if a lock of one of its clients holds the replay up. */
  isCatchingUp(replica: HarnessConnection, position: string): Promise<boolean>;
  /** The statements that pause and resume the replay. */
  readonly pause: string;
  readonly resume: string;
}

/** Starts a server, and connects to it. */
interface ServerControl {
  /** The scheme of its URLs, and its usual port. */
  readonly scheme: string;
  readonly port: number;
  /** Returns the folders in which packages install the server's programs, if those are not on the PATH. */
  folders(): readonly string[];
  /** Starts an empty server, and returns its administrator's account. With `acceptsAnyLogin`, no account needs a password. */
  start(
    workspace: ServerWorkspace,
    options?: { readonly acceptsAnyLogin?: boolean; readonly mayGetReplica?: boolean },
  ): Promise<{ readonly server: Process; readonly account: DatabaseAccount }>;
  /** Starts a read replica of a running server of the harness, which `primary` administers. */
  startReplica(workspace: ServerWorkspace, primary: DatabaseAccount): ReturnType<ServerControl['start']>;
  readonly replication: Replication;
  /** Starts a server with all the data, logins and settings that a running server of the harness has. `original` administers that server. */
  startCopy?(workspace: ServerWorkspace, original: DatabaseAccount): ReturnType<ServerControl['start']>;
  /** A query that has a row if a copy would lack something of the connection's database: some of its rows, or a client such as a worker. */
  readonly uncopyableStateQuery?: string;
  /** The signal that ends the server at once, but still lets it give back shared memory and the like. */
  readonly stopSignal: NodeJS.Signals;
  connect(account: DatabaseAccount, database: string | undefined): Promise<HarnessConnection>;
  /** Returns the Unix socket that a path in a URL stands for. For PostgreSQL, `/run/pg` and 5432 give `/run/pg/.s.PGSQL.5432`. */
  socketAt(path: string, port: number): string;
}

/** Lets several runs share a server that also has the user's own data. Each string here is a query whose rows have the column `name`. */
interface Administration {
  /** Lists all databases. */
  readonly databases: string;
  /** Lists all logins. */
  readonly logins: string;
  /** Lists the logins that have rights beyond the databases of the harness, and so must not be dropped. */
  readonly loginsInUse: string;
  /** Lists the logins that `markLoginAsMadeBySetup` has marked. */
  readonly loginsMadeBySetup: string;
  /** Marks a login as made by the user's `setup` command, so that the setup of a later run may drop it and make it again. */
  markLoginAsMadeBySetup(admin: HarnessConnection, user: string): Promise<void>;
  /** These queries list all that a run must leave as it is. Each name is a phrase for a message, such as `the login app`. */
  readonly inventoryQueries: readonly string[];
  /** Returns the statement by which a connection announces that the databases with this prefix belong to a run that is still alive. */
  claim(prefix: string): string;
  /** Returns a query that has a row while such a connection exists. Without a row, those databases are leftovers, and can be dropped. */
  claims(prefix: string): string;
  /** Adds a login for one run. It has rights only on the databases that are made for it, whose names begin with its own. */
  addLogin(admin: HarnessConnection, login: DatabaseAccount): Promise<void>;
  dropLogin(admin: HarnessConnection, user: string): Promise<void>;
  /** The codes of the errors for a missing right. */
  readonly accessDeniedCodes: readonly string[];
}

/** Gives each run of the program a database in the state that the setup has left. */
interface Copying {
  /** Returns the statement that makes an empty database. */
  creation(name: string, owner: string | undefined): string;
  /** Makes the database `name` as a copy of the database `template`, which `account` has filled. */
  copy(admin: HarnessConnection, template: string, name: string, account: DatabaseAccount): Promise<void>;
  /** Drops a database, also while it has connections. */
  drop(admin: HarnessConnection, name: string): Promise<void>;
  /** Returns the quoted names of the tables in the link's database. */
  tables(link: HarnessConnection): Promise<readonly string[]>;
  /** Returns a checksum of the rows of each table, by its quoted name. It shows which tables a run has changed. */
  checksums(link: HarnessConnection): Promise<ReadonlyMap<string, string>>;
  /** Inserts all rows of the table `from` into the table `to`, without the columns that the server computes. */
  copyRows(link: HarnessConnection, from: string, to: string): Promise<void>;
  /** The statements after which a connection checks no foreign keys, so it can write rows in any order, and waits only a second for a lock. */
  readonly withoutChecks: readonly string[];
  /** The query for the `name` of each function of the program that may write, and for `trigger on TABLE` of each table with a trigger. */
  readonly routines: string;
  /**
   * Saves databases that refer to each other by name, and returns the function that restores them under those names. This works only on a
   * server that the harness has started. An engine without this method can copy each database by itself.
   */
  saveTogether?(
    names: readonly string[],
    account: DatabaseAccount,
    workspace: ServerWorkspace,
  ): Promise<() => Promise<void>>;
}

/** Looks at the transactions and locks of the program. */
interface Transactions {
  /**
   * Returns the ids of the distributed transactions that are prepared in the link's database. MySQL lists those only for the whole server,
   * so `tried` has the ids that the program has used in this database.
   */
  prepared(link: HarnessConnection, tried: readonly string[]): Promise<readonly string[]>;
  /** Returns the statement that rolls back such a transaction. */
  rollbackOf(xid: string): string;
  /** Returns whether a statement in the database with this name waits for a lock. */
  isBlocked(admin: HarnessConnection, name: string): Promise<boolean>;
  /** Returns the query for those of these connections that may be waiting for a lock. It needs no right beyond their own login. */
  waitingAmong(ids: readonly number[]): string;
  /** How often in a row that query must find a connection before the connection counts as blocked. */
  readonly pollsUntilBlocked: number;
  /** Waits for the harness's advisory lock on the link's database, which the link then has until it is closed. */
  lockDatabase(link: HarnessConnection): Promise<void>;
  /** Escapes a text for the place between single quotes in SQL. */
  escaped(text: string): string;
}

/** Stands between the program and the server. */
interface WireProxy {
  /** Asks the server on `far` for TLS, on behalf of the program on `near`. It resolves when the handshake of TLS can begin on `far`. */
  askForTls(near: Socket, far: Socket): Promise<void>;
  /** Relays one connection until it ends, and gives each of its statements to `connection.onStatement`. */
  pass(connection: ProxiedConnection): void;
  /**
   * Relays one connection without reading its statements, which is cheaper. It works only without TLS, and rejects if the connection ends
   * before the program has named its database.
   */
  relayUnparsed?(connection: UnparsedConnection): Promise<void>;
}

export interface Engine extends ServerControl, Administration, Copying, Transactions, WireProxy {
  /** Without a password in the URL, its client takes one from a variable or a file. */
  readonly readsPasswordFromEnvironment?: true;
}
