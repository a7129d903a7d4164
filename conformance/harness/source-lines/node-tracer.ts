/**
 * Lets a process of Node log the user's line for each write to a socket, and each statement of `node:sqlite`. It wraps methods of Node itself, so it
 * works with any database driver. `preload.ts` creates it in a traced program, and `source-log.ts` for hooks in the process of the harness.
 */
import { closeSync, openSync, writeSync } from 'node:fs';
import { Socket } from 'node:net';
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { fieldsOf } from '../../io/fields.ts';
import type { SourceLogEntry, SqliteEntry } from './entries.ts';
import { Origins } from './origins.ts';

type Method = (this: object, ...values: unknown[]) => unknown;
/** Runs in place of a wrapped method. `proceed` calls the original method with the same arguments. */
type Around = (self: object, values: readonly unknown[], proceed: () => unknown) => unknown;

/** These statements only set the database up, and are not logged. */
const SETS_SQLITE_UP = /^\s*(pragma|create)\b/i;

const textOrNull = (value: unknown): string | null => (value === null ? null : String(value));

function resultOfSqlite(method: string, returned: unknown): Partial<SqliteEntry> {
  if (method === 'run') return { changedRows: Number(fieldsOf(returned).changes) };
  if (method === 'exec') return {};
  const rows: readonly unknown[] = method === 'all' && Array.isArray(returned) ? returned : returned ? [returned] : [];
  const columns = Object.entries(fieldsOf(rows[0])).map(([name, value]) => [name, textOrNull(value)]);
  return { returnedRows: rows.length, firstRow: Object.fromEntries(columns) };
}

export class NodeTracer {
  private readonly isTraced: () => boolean;
  private readonly origins: Origins;
  private readonly log: number;
  private readonly unwrappers: (() => void)[] = [];
  /** What was last logged for each socket, and how many bytes had come back by then. */
  private readonly lastWrites = new WeakMap<Socket, { readonly place: string; readonly bytesRead: number }>();
  private readonly databases = new WeakMap<object, DatabaseSync>();
  private readonly connections = new WeakMap<DatabaseSync, string>();
  private isClosed = false;

  /** `isTraced` says whether the code that is running is the user's, if the harness shares the process. */
  constructor(logPath: string, isTraced = (): boolean => true) {
    this.isTraced = isTraced;
    this.origins = new Origins(isTraced);
    this.log = openSync(logPath, 'a');
    this.add({ type: 'start' });
    this.wrap(Socket.prototype, 'write', (socket, _values, proceed) => {
      this.noteWrite(socket as Socket);
      return proceed();
    });
    this.watchSqlite();
  }

  close(): void {
    this.isClosed = true;
    this.origins.close();
    for (const unwrap of this.unwrappers) unwrap();
    closeSync(this.log);
  }

  private add(entry: SourceLogEntry): void {
    if (!this.isClosed) writeSync(this.log, `${JSON.stringify(entry)}\n`);
  }

  /** Wraps the method `name` of `owner`. If other code wraps the method afterwards, this wrapper stays after `close`, and does nothing. */
  private wrap(owner: object, name: string, around: Around): void {
    const [method, wasOwn] = [Reflect.get(owner, name) as Method, Object.hasOwn(owner, name)];
    const isActive = (): boolean => !this.isClosed && this.isTraced();
    const wrapper: Method = function (...values) {
      const proceed = (): unknown => method.apply(this, values);
      return isActive() ? around(this, values, proceed) : proceed();
    };
    Reflect.set(owner, name, wrapper);
    this.unwrappers.push(() => {
      if (Reflect.get(owner, name) !== wrapper) return;
      if (wasOwn) Reflect.set(owner, name, method);
      else Reflect.deleteProperty(owner, name);
    });
  }

  /** Logs the user's lines for a write to a client socket. Further writes of the same line are not logged until a response has come. */
  private noteWrite(socket: Socket): void {
    const isOfClient = !Reflect.get(socket, 'server') && (socket.connecting || socket.localPort !== undefined);
    const last = this.lastWrites.get(socket);
    const frames = isOfClient ? this.origins.frames({ isOpening: last === undefined }) : undefined;
    if (frames === undefined) return;
    const [place, { bytesRead }] = [JSON.stringify(frames), socket];
    const hasNoResponseYet = last?.bytesRead === bytesRead;
    if (hasNoResponseYet && last.place === place) return;
    this.lastWrites.set(socket, { place, bytesRead });
    /** Two lines have written before any response, so the relay could not tell which has sent what. */
    const add = (): void =>
      this.add({ type: 'send', port: socket.localPort ?? 0, frames: hasNoResponseYet ? [] : frames });
    if (socket.connecting) socket.prependOnceListener('connect', add);
    else add();
  }

  private watchSqlite(): void {
    const { DatabaseSync: Database, StatementSync: Statement } = process.getBuiltinModule('node:sqlite');
    this.wrap(Database.prototype, 'prepare', (database, _values, proceed) => {
      const statement = proceed() as object;
      this.databases.set(statement, database as DatabaseSync);
      return statement;
    });
    this.wrap(Database.prototype, 'exec', (database, [sql], proceed) =>
      this.executeAndLog(database as DatabaseSync, 'exec', () => String(sql), proceed),
    );
    for (const method of ['run', 'get', 'all'])
      this.wrap(Statement.prototype, method, (statement, _values, proceed) =>
        this.executeAndLog(
          this.databases.get(statement),
          method,
          () => (statement as StatementSync).expandedSQL,
          proceed,
        ),
      );
  }

  /** Executes a statement by `proceed`, and logs it with its result or its error. `textOf` has the parameters only after the execution. */
  private executeAndLog(
    database: DatabaseSync | undefined,
    method: string,
    textOf: () => string,
    proceed: () => unknown,
  ) {
    if (database?.isOpen !== true) return proceed();
    const isInTransaction = database.isTransaction;
    const add = (result: Partial<SqliteEntry>): void => {
      const connection = this.connections.getOrInsertComputed(database, () => crypto.randomUUID());
      const [text, frames] = [textOf(), this.origins.frames() ?? []];
      if (!SETS_SQLITE_UP.test(text))
        this.add({ type: 'sqlite', connection, text, isInTransaction, frames, ...result });
    };
    try {
      const returned = proceed();
      add(resultOfSqlite(method, returned));
      return returned;
    } catch (error) {
      const { errstr } = fieldsOf(error);
      if (typeof errstr === 'string') add({ error: errstr });
      throw error;
    }
  }
}
