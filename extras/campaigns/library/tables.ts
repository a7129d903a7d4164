/**
 * Creates and checks the tables of `finality campaign`. The schema `finality_queue` belongs to graphile-worker, and has the open jobs. The schema `finality`
 * has the campaigns, the finished blocks, and the workers. Raise `VERSION_OF_TABLES` when a table changes.
 */
import * as z from 'zod';
import { bundledLibrary } from '../../../conformance/io/libraries/bundled.ts';
import { notice } from '../../../runs/notices.ts';
import { asDatabaseProblem, type Database, DatabaseProblem, rowsOf } from './database.ts';

const { Logger, runMigrations } = bundledLibrary('graphile-worker');

export const QUEUE_SCHEMA = 'finality_queue';

/** The first key of all our advisory locks ("FIN" in ASCII). The second key is 0 for the installation of these tables, or a worker's id. */
export const ADVISORY_LOCK_KEY = 0x46494e;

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

/** A logger for graphile-worker that prints only if FINALITY_DEBUG is set. */
export const DEBUG_ONLY_LOGGER = new Logger(() => (level, message) => {
  if (process.env.FINALITY_DEBUG !== undefined) notice(`queue, ${level}: ${message}`);
});

const versionRow = z.object({ number: z.int(), role: z.string(), owner: z.string(), isOwner: z.boolean() });
const VERSION_QUERY = `
select number, current_user as role, pg_get_userbyid(nspowner) as owner, pg_has_role(nspowner, 'usage') as "isOwner"
from finality.version, pg_namespace where nspname = '${QUEUE_SCHEMA}'`;

/** Whether the tables exist. It throws if they have another version, or if the current role may not use the queue. */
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
    /** These codes say that there is no such table, or no such schema. */
    if (error instanceof DatabaseProblem && ['42P01', '3F000'].includes(error.code ?? '')) return false;
    throw error;
  }
}

/**
 * Finds schemas with our names that belong to someone else. An interrupted installation leaves the queue's schema empty or with its table of migrations, and
 * that one is ours.
 */
const FOREIGN_SCHEMAS = `
select nspname as name from pg_namespace n
where nspname = 'finality' or nspname = '${QUEUE_SCHEMA}'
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

/** Creates the tables if they are missing. An advisory lock serialises machines that start at the same time. */
export async function install(database: Database): Promise<void> {
  if (await isInstalled(database)) return;
  const client = await database.connection();
  try {
    await rowsOf(client, z.unknown(), `select pg_advisory_lock(${ADVISORY_LOCK_KEY}, 0)`);
    if (await isInstalled(database)) return;
    await refuseForeignSchemas(database);
    await runMigrations({ pgPool: database.pool, schema: QUEUE_SCHEMA, logger: DEBUG_ONLY_LOGGER });
    await client.query(TABLES);
  } catch (error) {
    throw asDatabaseProblem(error);
  } finally {
    client.release(true);
  }
}
