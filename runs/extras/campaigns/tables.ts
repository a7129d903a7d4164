/**
 * What is kept in the database, in two schemas: `finality_queue` belongs to graphile-worker, which has the jobs that are open, and `finality` has
 * the campaigns, the blocks that are done, and the workers.
 */
import * as z from 'zod';
import { bundledLibrary } from '../../../conformance/io/libraries/bundled.ts';
import { notice } from '../../notices.ts';
import { type Database, DatabaseProblem, explained, rowsOf } from './database.ts';

const { Logger, runMigrations } = bundledLibrary('graphile-worker');

export const QUEUE = 'finality_queue';

/** First key of every advisory lock of ours; the second is 0 for these tables, and else a worker's number. */
export const LOCKS = 0x46494e;

const VERSION_OF_TABLES = 1;

const TABLES = `
create schema finality;
create table finality.version (number int not null);
insert into finality.version values (${VERSION_OF_TABLES});
create table finality.campaigns (
  name text primary key,
  release text not null,
  /** The first line of the record that it will get; behind it its draft, where a file says that. */
  header text not null,
  blocks int not null,
  added_at timestamptz not null default now()
);
create table finality.blocks (
  campaign text not null references finality.campaigns on delete cascade,
  first_run int not null,
  value json not null,
  /** More than one: a worker that was taken for dead was not. */
  times_done int not null default 1,
  primary key (campaign, first_run)
);
create table finality.workers (
  id int primary key generated always as identity,
  /** What graphile-worker locks its jobs by. */
  pool text,
  release text not null,
  host text not null,
  process int not null,
  threads int not null
);`;

/** Its own log is for who looks for a mistake in it. */
export const QUIET = new Logger(() => (level, message) => {
  if (process.env.FINALITY_DEBUG !== undefined) notice(`queue, ${level}: ${message}`);
});

const versionRow = z.object({ number: z.int(), role: z.string(), owner: z.string(), isOwner: z.boolean() });
const VERSION_QUERY = `
select number, current_user as role, pg_get_userbyid(nspowner) as owner, pg_has_role(nspowner, 'usage') as "isOwner"
from finality.version, pg_namespace where nspname = '${QUEUE}'`;

/** Whether anything was ever enqueued here; refuses tables of another version. */
export async function isInstalled(database: Database): Promise<boolean> {
  try {
    const [row] = await database.rows(versionRow, VERSION_QUERY);
    if (row === undefined || row.number !== VERSION_OF_TABLES)
      throw new DatabaseProblem(
        `its tables are of version ${row?.number ?? 'unknown'}, and this release knows version ${VERSION_OF_TABLES}`,
        'use the release that made them, or another database',
      );
    /** Row level security would show an empty queue to anybody else. */
    if (row.isOwner) return true;
    throw new DatabaseProblem(
      `the queue belongs to ${row.owner}, and ${row.role} may not use it`,
      `connect as ${row.owner}, or: grant ${row.owner} to ${row.role}`,
    );
  } catch (error) {
    /** No such table, no such schema. */
    if (error instanceof DatabaseProblem && ['42P01', '3F000'].includes(error.code ?? '')) return false;
    throw error;
  }
}

/** An installation that was cut short leaves the queue's schema, empty or with the table of its migrations. */
const FOREIGN_SCHEMAS = `
select nspname as name from pg_namespace n
where nspname = 'finality' or nspname = '${QUEUE}'
  and exists (select from pg_class where relnamespace = n.oid)
  and not exists (
    select from pg_class c join pg_attribute on attrelid = c.oid
    where relnamespace = n.oid and relname = 'migrations' and attname = 'breaking')`;

async function refuseForeignSchemas(database: Database): Promise<void> {
  const [schema] = await database.rows(z.object({ name: z.string() }), FOREIGN_SCHEMAS);
  if (schema === undefined) return;
  throw new DatabaseProblem(
    `it has a schema ${schema.name} that is not the queue's, and is left as it is`,
    'use another database',
  );
}

/** One after the other, however many machines begin at once. */
export async function install(database: Database): Promise<void> {
  if (await isInstalled(database)) return;
  const client = await database.connection();
  try {
    await rowsOf(client, z.unknown(), `select pg_advisory_lock(${LOCKS}, 0)`);
    if (await isInstalled(database)) return;
    await refuseForeignSchemas(database);
    await runMigrations({ pgPool: database.pool, schema: QUEUE, logger: QUIET });
    await client.query(TABLES);
  } catch (error) {
    throw explained(error);
  } finally {
    client.release(true);
  }
}
