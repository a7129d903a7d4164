/**
 * The fence at `node:sqlite`, whose native code passes `node:fs`. A database outside the test that is opened behind the raised fence is a
 * private copy. One that was open before can only be read. So can one that is opened by a name which an ES module has imported before the
 * fence was installed, since Node updates no such import of `node:sqlite`.
 */
import { rmSync, statSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import { fileURLToPath } from 'node:url';
import { fieldsOf } from '../../../io/fields.ts';
import { undefinedIfThrows } from '../../../io/launch/tree.ts';
import { belongsToTest, realPathOf } from '../own-files.ts';
import { writableFilesOutside } from './addons.ts';
import { blockedWritePath, privateCopyOf } from './files.ts';
import { type FenceGuard, fenceError, type InterceptedCall, noteFileOfNode, wrap } from './guard.ts';

/** An `import` would fix the names of the module for all later imports, before they are wrapped. */
export const sqlite: typeof import('node:sqlite') = process.getBuiltinModule('node:sqlite');

const SQLITE_READONLY = 8;
/** These statements write to a file that they name themselves. The group is that name, if it is written out. */
const NAMES_FILE = /\b(?:attach(?:\s+database)?|vacuum(?:\s+\w+)?\s+into)\s+(?:'([^']*)'(?!\s*\|)|[?:@$"('])/gi;

const databasesOfStatements = new WeakMap<object, DatabaseSync>();

/** The path of a database as `node:sqlite` takes it. It is undefined for one in memory. */
function pathOf(location: unknown): string | undefined {
  const text = location instanceof Uint8Array ? Buffer.from(location).toString() : String(location);
  if (/^(file:)?(:memory:|$)|[?&]mode=memory/.test(text)) return undefined;
  if (!text.startsWith('file:')) return text;
  return text.startsWith('file:/') ? fileURLToPath(text) : text.slice('file:'.length).replace(/\?.*/, '');
}

function noteFilesOf(location: string): void {
  for (const suffix of ['', '-wal', '-shm', '-journal']) noteFileOfNode(location + suffix);
}

const knownDatabases = new WeakSet<DatabaseSync>();

/** Makes up for an opening that was not seen. That has left an empty file if the database was new. */
function noteFirstUse(guard: FenceGuard, database: DatabaseSync): void {
  if (knownDatabases.has(database)) return;
  knownDatabases.add(database);
  const location = undefinedIfThrows(() => database.location());
  if (!location) return;
  noteFilesOf(location);
  const path = blockedWritePath(guard, location);
  const file = path === undefined ? undefined : statSync(path, { throwIfNoEntry: false });
  if (
    file?.size === 0 &&
    file.birthtimeMs > (undefinedIfThrows(() => statSync(guard.journal.raisedFlagPath).mtimeMs) ?? guard.beganAt)
  )
    rmSync(location);
}

function onOpen({ guard, values, proceed }: InterceptedCall): unknown {
  const location = pathOf(values[0]);
  if (location === undefined) return proceed();
  noteFilesOf(location);
  const path = fieldsOf(values[1]).readOnly === true ? undefined : blockedWritePath(guard, location);
  if (path === undefined) return proceed();
  /** With `same`, the copy has the file's content. The latest transactions may still be in the log beside the database, so that is copied too. */
  const copy = privateCopyOf(guard, path, 'same', ['-wal']);
  return proceed(values.with(0, copy));
}

function onBackup({ guard, values, proceed }: InterceptedCall): unknown {
  const path = blockedWritePath(guard, pathOf(values[1]));
  return path === undefined ? proceed() : proceed(values.with(1, privateCopyOf(guard, path, 'none')));
}

function refuse({ journal }: FenceGuard, what: string): never {
  journal.add('refused', what);
  throw fenceError('EROFS', what);
}

function refuseNamedFile(guard: FenceGuard, sql: string, values: readonly unknown[]): void {
  for (const [, written] of sql.matchAll(NAMES_FILE)) {
    const name = written ?? values.find((each) => typeof each === 'string' && each !== sql);
    if (name === undefined) refuse(guard, 'a database whose name a statement computes');
    const location = pathOf(name);
    const path = location && blockedWritePath(guard, location);
    if (path) refuse(guard, path);
  }
}

function outsideFileOf({ journal }: FenceGuard, database: DatabaseSync): string | undefined {
  const files = undefinedIfThrows(() => database.prepare('PRAGMA database_list').all()) ?? [];
  return files
    .map(({ file }) => String(file))
    .find((file) => file !== '' && !belongsToTest(journal, realPathOf(file, true)));
}

function readingOnly({ guard, proceed }: InterceptedCall, database: DatabaseSync, path: string): unknown {
  const wasReadingOnly = database.prepare('PRAGMA query_only').get()?.query_only === 1;
  database.exec('PRAGMA query_only = ON');
  try {
    return proceed();
  } catch (error) {
    if (fieldsOf(error).errcode === SQLITE_READONLY) guard.journal.add('refused', path);
    throw error;
  } finally {
    if (!wasReadingOnly && database.isOpen) database.exec('PRAGMA query_only = OFF');
  }
}

const onlyReads = (sql: string): boolean => /^\s*(select|values|explain)\b/i.test(sql);

/** The database is unknown for a statement that was prepared before the case began. `isLazy` says that the call only begins the statement. */
function onSql(call: InterceptedCall, database: DatabaseSync | undefined, sql: string, isLazy = false): unknown {
  const { guard, values, proceed } = call;
  if (database !== undefined) noteFirstUse(guard, database);
  if (!guard.journal.isRaised) return proceed();
  refuseNamedFile(guard, sql, values);
  const path = database === undefined ? writableFilesOutside(guard)[0]?.name : outsideFileOf(guard, database);
  if (path === undefined) return proceed();
  if (database !== undefined && !isLazy) return readingOnly(call, database, path);
  return onlyReads(sql) ? proceed() : refuse(guard, path);
}

export function fenceSqlite(): void {
  const { DatabaseSync: Database, StatementSync: Statement } = sqlite;
  wrap(Database.prototype, 'prepare', ({ guard, self, proceed }) => {
    noteFirstUse(guard, self as DatabaseSync);
    const statement = proceed() as object;
    databasesOfStatements.set(statement, self as DatabaseSync);
    return statement;
  });
  for (const name of ['exec', 'applyChangeset'])
    wrap(Database.prototype, name, (call) => onSql(call, call.self as DatabaseSync, String(call.values[0])));
  using example = new Database(':memory:');
  const ofTags: object = Object.getPrototypeOf(example.createTagStore());
  for (const name of ['run', 'get', 'all', 'iterate']) {
    const isLazy = name === 'iterate';
    wrap(Statement.prototype, name, (call) =>
      onSql(call, databasesOfStatements.get(call.self), String(fieldsOf(call.self).sourceSQL), isLazy),
    );
    wrap(ofTags, name, (call) => onSql(call, Reflect.get(call.self, 'db'), [call.values[0]].flat().join('?'), isLazy));
  }
  for (const name of ['Database', 'DatabaseSync']) if (name in sqlite) wrap(sqlite, name, onOpen);
  wrap(sqlite, 'backup', onBackup);
}
