/**
 * Logs each statement that a traced program executes in `node:sqlite`: by `exec`, by a prepared statement, or by a tag store, as in
 * ``sql.get`SELECT … ${key}` ``.
 */
import type { DatabaseSync, SQLTagStore, StatementSync } from 'node:sqlite';
import { fieldsOf } from '../../io/fields.ts';
import type { TypedValue } from '../stores/values.ts';
import type { Frame, SourceLogEntry, SqliteEntry } from './entries.ts';

/** Runs in place of a wrapped method. `proceed` calls the original method with the same arguments. */
export type Around = (self: object, values: readonly unknown[], proceed: () => unknown) => unknown;

interface Tracer {
  wrap(owner: object, method: string, around: Around): void;
  add(entry: SourceLogEntry): void;
  frames(): readonly Frame[];
}

interface Execution {
  readonly database: DatabaseSync | undefined;
  /** A prepared statement has its parameters only after it was executed. */
  sql(): Pick<SqliteEntry, 'text' | 'parameters'>;
}

type Result = Pick<SqliteEntry, 'changedRows' | 'returnedRows' | 'firstRow' | 'error'>;

/** These statements only set the database up, and are not logged. */
const SETS_SQLITE_UP = /^\s*(pragma|create)\b/i;

function typed(value: unknown, typeOfString: TypedValue['type']): TypedValue {
  if (value === null) return { value };
  if (typeof value === 'number' || typeof value === 'bigint') return { value: String(value), type: 'number' };
  return { value: typeof value === 'string' ? value : undefined, type: typeOfString };
}

function resultWithRows(rows: readonly unknown[]): Result {
  const columns = Object.entries(rows[0] ?? {});
  const isNamed = !Array.isArray(rows[0]);
  const firstRow = columns.map(([name, value]) => ({ name: isNamed ? name : '', ...typed(value, 'text') }));
  return { returnedRows: rows.length, firstRow };
}

/** What each method of a statement and of a tag store returns. */
const RESULTS: Readonly<Record<string, (returned: unknown) => Result>> = {
  run: (returned) => ({ changedRows: Number(fieldsOf(returned).changes) }),
  get: (row) => resultWithRows(row === undefined ? [] : [row]),
  all: (rows) => resultWithRows(Array.isArray(rows) ? rows : []),
};

function executionOfTag(store: object, [parts, ...values]: readonly unknown[]): Execution {
  const sql = (): ReturnType<Execution['sql']> => ({
    text: (parts as readonly string[]).reduce((text, part, index) => `${text}$${index}${part}`),
    parameters: values.map((value) => typed(value, 'quoted')),
  });
  return { database: (store as SQLTagStore).db, sql };
}

export function traceSqlite({ wrap, add, frames }: Tracer): void {
  const { DatabaseSync: Database, StatementSync: Statement } = process.getBuiltinModule('node:sqlite');
  const databases = new WeakMap<object, DatabaseSync>();
  const connections = new WeakMap<object, string>();
  /** For each iterator, what its next step does. */
  const iterators = new WeakMap<object, (proceed: () => unknown) => unknown>();
  let latestDatabase: DatabaseSync | undefined;

  /** Executes a statement by `proceed`, and logs it with its result or its error. */
  function executeAndLog(
    { database = latestDatabase, sql }: Execution,
    proceed: () => unknown,
    resultOf: (returned: unknown) => Result,
    id?: string,
  ): unknown {
    latestDatabase = database;
    const isInTransaction = database?.isOpen === true && database.isTransaction;
    function log(result: Result): void {
      const connection = connections.getOrInsertComputed(database ?? Database, () => crypto.randomUUID());
      const statement = sql();
      if (!SETS_SQLITE_UP.test(statement.text))
        add({ type: 'sqlite', id, connection, ...statement, isInTransaction, frames: frames(), ...result });
    }
    try {
      const returned = proceed();
      log(resultOf(returned));
      return returned;
    } catch (error) {
      const { errstr } = fieldsOf(error);
      if (typeof errstr === 'string') log({ error: errstr });
      throw error;
    }
  }

  /** An iterator executes its statement when it is asked for the first row. */
  function watchIterator(iterator: object, execution: Execution): object {
    const id = crypto.randomUUID();
    const rowsOf = (step: unknown): readonly unknown[] => (fieldsOf(step).done ? [] : [fieldsOf(step).value]);
    function furtherStep(proceed: () => unknown): unknown {
      const step = proceed();
      if (rowsOf(step).length > 0) add({ type: 'further row', id });
      return step;
    }
    iterators.set(iterator, (proceed) => {
      iterators.set(iterator, furtherStep);
      return executeAndLog(execution, proceed, (step) => resultWithRows(rowsOf(step)), id);
    });
    return iterator;
  }

  function wrapMethods(prototype: object, executionOf: (self: object, values: readonly unknown[]) => Execution): void {
    for (const [method, resultOf] of Object.entries(RESULTS))
      wrap(prototype, method, (self, values, proceed) => executeAndLog(executionOf(self, values), proceed, resultOf));
    wrap(prototype, 'iterate', (self, values, proceed) =>
      watchIterator(proceed() as object, executionOf(self, values)),
    );
  }

  /** The module does not export the classes of tag stores and iterators. */
  const sample = new Database(':memory:');
  const [ofTagStore, ofIterator] = [sample.createTagStore(), sample.prepare('select 1').iterate()].map(
    Object.getPrototypeOf,
  );
  sample.close();
  wrap(Database.prototype, 'prepare', (database, _values, proceed) => {
    const statement = proceed() as object;
    databases.set(statement, database as DatabaseSync);
    return statement;
  });
  wrap(Database.prototype, 'exec', (database, [text], proceed) =>
    executeAndLog({ database: database as DatabaseSync, sql: () => ({ text: String(text) }) }, proceed, () => ({})),
  );
  /** A statement that was prepared before the trace began is taken to be of the database that was used last. */
  wrapMethods(Statement.prototype, (statement) => ({
    database: databases.get(statement),
    sql: () => ({ text: (statement as StatementSync).expandedSQL }),
  }));
  wrapMethods(ofTagStore, executionOfTag);
  wrap(ofIterator, 'next', (iterator, _values, proceed) => iterators.get(iterator)?.(proceed) ?? proceed());
}
