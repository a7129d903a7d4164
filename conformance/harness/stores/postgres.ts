/**
 * The engine for PostgreSQL, from version 13. `Engine` in engine.ts says what each of its fields is for.
 *
 * A *claim* announces that the databases with a prefix belong to a run that is still alive.
 */
import { randomBytes } from 'node:crypto';
import { readdirSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { dirname, extname, join } from 'node:path';
import { undefinedIfThrows } from '../../io/launch/tree.ts';
import { parseUntrustedJson } from '../../io/values.ts';
import type { DatabaseAccount, Engine, HarnessConnection, Replication, ServerWorkspace } from './engine.ts';
import { askForTls, passPostgresUnparsed } from './postgres-startup.ts';
import { passPostgres } from './postgres-wire.ts';
import { SERVER_START_TIMEOUT_MS } from './server-workspace.ts';

const DEBIAN = '/usr/lib/postgresql';
const PORT = 5432;
/** The data need not survive a crash of the server, so these settings trade durability for speed. */
const SETTINGS = [
  'listen_addresses=',
  'fsync=off',
  'full_page_writes=off',
  'autovacuum=off',
  'max_connections=400',
  'max_prepared_transactions=100',
  'checkpoint_timeout=1d',
  'dynamic_shared_memory_type=mmap',
];
/** A jump of the clock must not end the connection of a standby. Its replay waits for no query, and the primary keeps the rows that such a query needs. */
const REPLICATION_SETTINGS = [
  'wal_sender_timeout=0',
  'wal_receiver_timeout=0',
  'max_standby_streaming_delay=0',
  'hot_standby_feedback=on',
  'max_wal_senders=64',
  'max_replication_slots=64',
];

/** A standby gets only the part of the log that is flushed. An asynchronous commit may not be, and then a message that commits at once flushes it. */
const POSITION = `select case when pg_current_wal_insert_lsn() = pg_current_wal_flush_lsn() then pg_current_wal_flush_lsn()
  else pg_logical_emit_message(true, 'finality', text '') end as position`;

const REPLICATION: Replication = {
  positionOf: async (primary) => String((await primary.rows(POSITION))[0]?.position),
  isCatchingUp: async (replica, position) =>
    (await replica.rows(`select where pg_last_wal_replay_lsn() >= '${position}'`)).length === 0,
  pause: 'select pg_wal_replay_pause()',
  resume: 'select pg_wal_replay_resume()',
};

const TABLES = `select format('%I.%I', nspname, relname) as name from pg_class join pg_namespace n on n.oid = relnamespace
  where relkind = 'r' and nspname !~ '^(pg_|information_schema$)' order by 1`;

const PREPARED = 'select quote_literal(gid) as xid from pg_prepared_xacts where database = current_database()';

const SETUP_MARK = 'made by a setup under finality test effects';

/** Only a superuser may read `pg_authid` and `pg_file_settings`, and `pg_parameter_acl` came with version 15. */
const INVENTORY_QUERIES = [
  `select 'the login ' || rolname as name, to_jsonb(r) - 'rolconfig' as state from pg_roles r`,
  `select 'the login ' || rolname as name, md5(rolpassword) from pg_authid`,
  `select format('the membership of %s in %s', member::regrole, roleid::regrole) as name, admin_option from pg_auth_members`,
  `select format('the setting %s of %s in %s', split_part(setting, '=', 1), coalesce(nullif(setrole, 0)::regrole::text, 'all logins'),
    coalesce(datname, 'all databases')) as name, setting
    from pg_db_role_setting left join pg_database d on d.oid = setdatabase, unnest(setconfig) setting`,
  `select 'the setting ' || name, setting, sourcefile from pg_file_settings`,
  `select 'the rights on the setting ' || parname as name, paracl from pg_parameter_acl`,
  `select 'the database ' || datname as name, oid, datdba, datacl, datconnlimit, datallowconn, datistemplate, dattablespace from pg_database`,
  `select 'the tablespace ' || spcname as name, spcowner, spcacl, spcoptions from pg_tablespace`,
  `select 'the replication slot ' || slot_name as name from pg_replication_slots where not temporary`,
];

/**
 * The superusers, the harness's own login, and the members of each role that a database of somebody else depends on. `pg_shdepend`
 * has a row for each role (`refobjid`) that owns or has a right on something in a database (`dbid`), or on a database itself (`objid`).
 */
const LOGINS_IN_USE = `select rolname as name from pg_roles r where rolsuper or rolname = session_user or exists (
    select from (select distinct refobjid from pg_shdepend join pg_database d on d.oid in (dbid, objid) where datname !~ '^finality_') used
    where pg_has_role(r.oid, refobjid, 'member'))`;

/**
 * A query whose rows are statements, for `runEach`. They repeat the stored settings that `where` selects, for the role or database that
 * the SQL expression `target` names. In `format`, `%I` quotes a name, `%L` quotes a value, and `%1$I` is the first argument again.
 *
 *   alter database "copy" set work_mem to '8MB'
 *   select set_config('search_path', 'a, b', true); alter database "copy" set search_path from current
 *
 * The second form is for a setting that holds a list, since `to 'a, b'` would make a list of one item.
 */
const settingStatements = (target: string, where: string): string => `
  select case when name ~ '^(search_path|temp_tablespaces|.*_preload_libraries)$'
    then format('select set_config(%L, %L, true); alter %s set %1$I from current', name, value, ${target})
    else format('alter %s set %I to %L', ${target}, name, value) end as sql
  from pg_db_role_setting, unnest(setconfig) setting, split_part(setting, '=', 1) name, substr(setting, length(name) + 2) value
  where ${where}`;

/**
 * The queries whose rows are the statements that make a copy. A template hands on only what is inside it, so its owner, its comment,
 * the rights on it and its settings are repeated.
 */
function copying(template: string, copy: string): readonly string[] {
  const name = `"${copy}"`;
  const templateRow = `(select * from pg_database where datname = '${template}') d`;
  /**
   * create database "copy" template "template" owner ann connection limit -1
   * comment on database "copy" is 'the shop'           (NULL if the template has no comment)
   * revoke all on database "copy" from public, ann     (NULL if the template has the default rights)
   */
  const creation = `select unnest(array[
      format('create database ${name} template "${template}" owner %s connection limit %s', datdba::regrole, datconnlimit),
      'comment on database ${name} is ' || quote_literal(shobj_description(oid, 'pg_database')),
      case when datacl is not null then format('revoke all on database ${name} from public, %s', datdba::regrole) end
    ]) as sql from ${templateRow}`;
  /** One row for each right, such as `grant CONNECT on database "copy" to bob`. The grantee 0 is `public`. */
  const grants = `select format('grant %s on database ${name} to %s %s', privilege_type, coalesce(nullif(grantee, 0)::regrole::text, 'public'),
      case when is_grantable then 'with grant option' end) as sql from ${templateRow}, aclexplode(datacl)`;
  /** A setting holds for `database "copy"`, or only for `role bob in database "copy"`. */
  const role = `case when setrole <> 0 then format('role %s in ', setrole::regrole) end`;
  const settings = settingStatements(
    `concat(${role}, 'database ${name}')`,
    `setdatabase = (select oid from ${templateRow})`,
  );
  return [creation, grants, settings];
}

/** Runs the query, and then the statement in the column `sql` of each of its rows, unless that is NULL. */
async function runEach(admin: HarnessConnection, query: string): Promise<void> {
  for (const { sql } of await admin.rows(query)) if (sql !== null) await admin.rows(String(sql));
}

const dataIn = ({ folder }: ServerWorkspace): string => join(folder, 'data');

function loginVariables({ address, user, password }: DatabaseAccount): object {
  return { PGHOST: 'path' in address ? dirname(address.path) : address.host, PGUSER: user, PGPASSWORD: password };
}

/** Starts the server on the data that the workspace has by now. */
function serve(workspace: ServerWorkspace, password: string): Awaited<ReturnType<Engine['start']>> {
  const { folder, start } = workspace;
  const server = start('postgres', [
    '-D',
    dataIn(workspace),
    '-k',
    folder,
    ...[...SETTINGS, ...REPLICATION_SETTINGS].flatMap((each) => ['-c', each]),
  ]);
  return { server, account: { address: { path: POSTGRES.socketAt(folder, PORT) }, user: 'postgres', password } };
}

/** Starts a server on a backup of the original. */
async function serveBackup(
  workspace: ServerWorkspace,
  original: DatabaseAccount,
  options: readonly string[] = [],
): ReturnType<Engine['start']> {
  const words = ['-D', dataIn(workspace), '--checkpoint=fast', '--no-sync', '--no-manifest', ...options];
  await workspace.run('pg_basebackup', words, loginVariables(original));
  return serve(workspace, original.password);
}

export const POSTGRES: Engine = {
  scheme: 'postgresql',
  port: PORT,
  folders: () =>
    (undefinedIfThrows(() => readdirSync(DEBIAN)) ?? [])
      .sort((a, b) => Number(b) - Number(a))
      .map((version) => join(DEBIAN, version, 'bin')),
  async start(workspace, { acceptsAnyLogin } = {}) {
    const { folder, password, run } = workspace;
    const secret = join(folder, 'password');
    writeFileSync(secret, password);
    const access = [
      '--username=postgres',
      `--auth=${acceptsAnyLogin ? 'trust' : 'scram-sha-256'}`,
      `--pwfile=${secret}`,
    ];
    await run('initdb', ['-D', dataIn(workspace), ...access, '--no-sync', '--encoding=UTF8', '--locale=C']);
    return serve(workspace, password);
  },
  startCopy: serveBackup,
  /** The slot makes the primary keep its log until the standby has it. */
  startReplica: (workspace, primary) =>
    serveBackup(workspace, primary, [
      '--write-recovery-conf',
      '--create-slot',
      `--slot=${randomBytes(8).toString('hex')}`,
    ]),
  replication: REPLICATION,
  uncopyableStateQuery: `select 1 from pg_class where relpersistence = 'u' and relkind = 'r' and pg_relation_size(oid) > 0
    union select 1 from pg_stat_activity where datname = current_database() and backend_type = 'client backend' and pid <> pg_backend_pid()`,
  stopSignal: 'SIGQUIT',
  readsPasswordFromEnvironment: true,
  async connect({ address, user, password, tls }, database = 'postgres') {
    const { default: pg } = await import('pg');
    const where =
      'path' in address ? { host: dirname(address.path), port: Number(extname(address.path).slice(1)) } : address;
    const login = { user, password, database, ssl: tls !== undefined && { ...tls } };
    const client = new pg.Client({ ...where, ...login, connectionTimeoutMillis: SERVER_START_TIMEOUT_MS });
    for (const type of [pg.types.builtins.JSON, pg.types.builtins.JSONB])
      client.setTypeParser(type, parseUntrustedJson);
    await client.on('error', () => {}).connect();
    /** The client takes one query at a time. */
    let latest: Promise<unknown> = Promise.resolve();
    return {
      async rows(sql) {
        const query = latest.then(() => client.query(sql));
        latest = query.catch(() => {});
        /** Several statements in one text give several results. */
        return [await query].flat().at(-1)?.rows ?? [];
      },
      close: () => client.end(),
      unref: () => client.connection.stream instanceof Socket && client.connection.stream.unref(),
    };
  },
  socketAt: (folder, port) => join(folder, `.s.PGSQL.${port}`),
  askForTls,
  databases: 'select datname as name from pg_database',
  logins: 'select rolname as name from pg_roles',
  loginsInUse: LOGINS_IN_USE,
  loginsMadeBySetup: `select rolname as name from pg_roles where shobj_description(oid, 'pg_authid') = '${SETUP_MARK}'`,
  markLoginAsMadeBySetup: (admin, user) =>
    runEach(
      admin,
      `select format('comment on role %I is %L', rolname, '${SETUP_MARK}') as sql from pg_roles
        where rolname = '${POSTGRES.escaped(user)}' and shobj_description(oid, 'pg_authid') is null`,
    ),
  inventoryQueries: INVENTORY_QUERIES,
  claim: (prefix) => `set application_name = ${prefix}`,
  claims: (prefix) => `select from pg_stat_activity
    where application_name = '${prefix}' or (datname like '${prefix}%' and usename is not null)`,
  async addLogin(admin, { user, password }) {
    await admin.rows(`create role ${user} login password '${password}'; grant ${user} to current_user`);
    /** In the copy it sees the rows that the user sees, and has the user's settings. */
    await runEach(
      admin,
      `select 'alter role ${user} bypassrls' as sql from pg_roles where rolname = session_user and (rolsuper or rolbypassrls)`,
    );
    await runEach(
      admin,
      settingStatements(`'role ${user}'`, 'setdatabase = 0 and pg_get_userbyid(setrole) = session_user'),
    );
  },
  dropLogin: async (admin, user) => void (await admin.rows(`drop role if exists ${user}`)),
  /** This code is `insufficient_privilege`. */
  accessDeniedCodes: ['42501'],
  creation: (name, owner) => `create database ${name} owner ${owner ?? 'default'}`,
  async copy(admin, template, name) {
    for (const query of copying(template, name)) await runEach(admin, query);
  },
  tables: async (link) => (await link.rows(TABLES)).map(({ name }) => String(name)),
  prepared: async (link) => (await link.rows(PREPARED)).map(({ xid }) => String(xid)),
  rollbackOf: (xid) => `rollback prepared ${xid}`,
  async checksums(link) {
    const tables = await POSTGRES.tables(link);
    const sums = tables.map((table, index) => `select ${index}, sum(hashtextextended((t.*)::text, 0)) from ${table} t`);
    const rows = await link.rows(tables.length === 0 ? '' : `${sums.join(' union all ')} order by 1`);
    return new Map(tables.map((table, index) => [table, String(rows[index]?.sum)]));
  },
  async copyRows(link, from, to) {
    const [{ stored } = {}] = await link.rows(`select string_agg(quote_ident(attname), ', ') as stored from pg_attribute
      where attrelid = '${POSTGRES.escaped(to)}'::regclass and attnum > 0 and not attisdropped and attgenerated = ''`);
    await link.rows(`insert into ${to} (${stored}) overriding system value select ${stored} from ${from}`);
  },
  withoutChecks: ["set session_replication_role = replica; set lock_timeout = '1s'"],
  routines: `select proname::text as name from pg_proc join pg_namespace n on n.oid = pronamespace
    where provolatile = 'v' and nspname !~ '^(pg_|information_schema$)'
    union select 'trigger on ' || relname from pg_class c
    where (relhasrules and relkind = 'r') or exists (select from pg_trigger where tgrelid = c.oid and not tgisinternal)`,
  async drop(admin, name) {
    await admin.rows(`drop database if exists "${name}" with (force)`);
  },
  async isBlocked(admin, name) {
    const waiting = `select 1 from pg_stat_activity where datname = '${name}' and wait_event_type = 'Lock'`;
    return (await admin.rows(waiting)).length > 0;
  },
  waitingAmong: (ids) => `select pid from unnest(array[${ids}]) pid where cardinality(pg_blocking_pids(pid)) > 0`,
  /** The server says exactly who waits for a lock, so one poll is enough. */
  pollsUntilBlocked: 1,
  async lockDatabase(link) {
    await link.rows('set statement_timeout = 0; set lock_timeout = 0');
    await link.rows("select pg_advisory_lock(hashtextextended('composite-finality', 0))");
  },
  escaped: (text) => text.replaceAll("'", "''"),
  pass: passPostgres,
  relayUnparsed: passPostgresUnparsed,
};
