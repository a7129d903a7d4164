/** A kind of database: how its server is started and administered, and how its wire is read. */
import type { Socket } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import type { Process } from '../../io/launch/process.ts';
import type { StatementResponse } from '../events/events.ts';

export interface Account {
  readonly address: { readonly path: string } | { readonly host: string; readonly port: number };
  readonly user: string;
  readonly password: string;
  readonly tls?: ConnectionOptions;
}

/** A connection of the harness itself. */
export interface Link {
  rows(sql: string): Promise<readonly Readonly<Record<string, unknown>>[]>;
  close(): Promise<void>;
  /** After this call, the connection no longer keeps this process alive. */
  unref(): void;
}

/** One statement of the program. It has not reached the server yet, and the connection waits until it is dealt with. */
export interface Statement {
  readonly text: string;
  readonly isInTransaction: boolean;
  /**
   * Sends it, and resolves with the server's response. The program gets that response only if it `isDelivered`.
   * A wire that can do so awaits `beforeCommit` when the server has executed the statement, and before it commits.
   */
  send(isDelivered: boolean, beforeCommit?: () => Promise<void>): Promise<StatementResponse>;
  /** In its place, responds with the error that the server gives at a failover. The statement takes no effect. */
  fail(): Promise<unknown> | undefined;
  /** In its place, fails the transaction as a conflict with another one does. `isCommit`: that also ends it. */
  readonly conflict?: ((isCommit: boolean) => Promise<unknown>) | undefined;
  /** In its place, responds that its wait for a lock has timed out. Only where the transaction goes on after an error. */
  readonly lockTimeout?: () => Promise<unknown>;
  /** It only marks a step of an XA branch. A conflict shows at the statements inside the branch, so the search tries none here. */
  readonly isXaVerb?: boolean;
  /** Only where a statement can commit the transaction that it is in, as a procedure of MySQL can. Asked after its response. */
  readonly hasEndedTransaction?: (() => boolean) | undefined;
}

/** Watches one connection to a server that has other databases. */
export interface Guard {
  loggedIn(user: string): void;
  /** Why the statement must not reach the server, without quotes; undefined if it may. */
  refusalOf(text: string): string | undefined;
  /** Told of each error that the server answers. */
  failed(code: string, message: string): void;
}

/** One connection of the program: `near` leads to it, and `far` to the server. */
export interface Passage {
  readonly near: Socket;
  readonly far: Socket;
  readonly guard?: Guard | undefined;
  /** A user without a password, as whom the program is logged in whatever login it gives. */
  readonly user?: string | undefined;
  /** Told of the database that the program asks for. Returns the one that it gets. */
  enter(asked: string): string;
  /** Told once the login has succeeded, of the server's id of the connection. */
  loggedInAs?(id: number): void;
  /** Gets each statement, and must send it or inject a fault. The connection's next statement waits until this resolves. */
  deal(statement: Statement): Promise<unknown>;
}

/** A connection whose statements nobody watches. */
export type UnreadPassage = Pick<Passage, 'near' | 'far' | 'enter'>;

/** What the harness gives a server that it starts itself. */
export interface Premises {
  /** Empty, and writable by the server. */
  readonly folder: string;
  readonly password: string;
  /** Finds the program among those that are installed, and starts it. */
  start(program: string, words: readonly string[]): Process;
  /** Also waits for its success. */
  run(program: string, words: readonly string[]): Promise<void>;
}

export interface Engine {
  readonly scheme: string;
  readonly port: number;
  /** Where packages put its programs if not on the PATH. */
  folders(): readonly string[];
  /** With `acceptsAnyLogin`, the account needs no password. */
  start(
    premises: Premises,
    acceptsAnyLogin?: boolean,
  ): Promise<{ readonly server: Process; readonly account: Account }>;
  /** Ends the server at once, but lets it give back what it has from the system. */
  readonly stopSignal: NodeJS.Signals;
  connect(account: Account, database: string | undefined): Promise<Link>;
  /** The socket that a path in a URL stands for. */
  socketAt(path: string, port: number): string;
  /** Takes a new connection to the point where TLS begins. */
  askForTls(near: Socket, far: Socket): Promise<void>;
  /** The queries for the `name` of each database and of each login. */
  readonly databases: string;
  readonly logins: string;
  /** The same for the logins that have rights beyond the databases of the harness. */
  readonly loginsInUse: string;
  /** The same for the logins that have the mark of a setup, and what gives a login that mark. */
  readonly loginsOfSetups: string;
  markAsOfSetup(admin: Link, user: string): Promise<void>;
  /** Queries for what a run must leave as it is. Each row has a `name` for a person, such as `the login app`. */
  readonly census: readonly string[];
  /** The statement by which a connection says that names with this prefix are in use, and the query that then finds a row. */
  claim(prefix: string): string;
  claims(prefix: string): string;
  /** It has rights only on the databases that are made for it. Their names begin with its own. */
  addLogin(admin: Link, login: Account): Promise<void>;
  dropLogin(admin: Link, user: string): Promise<void>;
  /** The codes of the errors for a missing right. */
  readonly denials: readonly string[];
  /** The statement that makes an empty database. */
  creation(name: string, owner: string | undefined): string;
  /** `account` has filled the template. */
  copy(admin: Link, template: string, name: string, account: Account): Promise<void>;
  /** A checksum of the rows of each table, by its quoted name. */
  checksums(link: Link): Promise<ReadonlyMap<string, string>>;
  copyRows(link: Link, from: string, to: string): Promise<void>;
  /** The statements after which a connection can write rows in any order, and does not wait long for a lock. */
  readonly unguarded: readonly string[];
  /** The query for the `name` of each function that the program has made, and that may write; and `trigger on` each table that has one. */
  readonly routines: string;
  /** Drops a database, also while it has connections. */
  drop(admin: Link, name: string): Promise<void>;
  /**
   * Only on a server of the harness. It saves databases that refer to each other by name, and returns what makes them again under
   * those names. Without it, each can be copied by itself.
   */
  saveTogether?(names: readonly string[], account: Account, premises: Premises): Promise<() => Promise<void>>;
  /** The quoted names of the tables in the link's database. */
  tables(link: Link): Promise<readonly string[]>;
  /** The xids of the branches that are prepared in the link's database. `tried` has those that the program has used there. */
  prepared(link: Link, tried: readonly string[]): Promise<readonly string[]>;
  /** The statement that rolls back a prepared branch. */
  rollbackOf(xid: string): string;
  /** Whether a statement in this database waits for a lock. */
  isBlocked(admin: Link, name: string): Promise<boolean>;
  /** The query for those of these connections that may be waiting for a lock. It needs no right beyond their own login. */
  waitingAmong(ids: readonly number[]): string;
  /** How often in a row that query must find a connection before it counts as blocked. */
  readonly looksUntilBlocked: number;
  /** Waits for the harness's advisory lock on the link's database, which the link then has until it is closed. */
  awaitTurn(link: Link): Promise<void>;
  /** A text as it stands between single quotes. */
  escaped(text: string): string;
  pass(passage: Passage): void;
  /** A cheaper way than `pass` to a server without TLS. It rejects if the connection ends before the program has named its database. */
  passUnread?(passage: UnreadPassage): Promise<void>;
}
