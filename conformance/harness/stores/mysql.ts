/**
 * The engine for MariaDB, and for the protocol of MySQL. `Engine` in engine.ts says what each of its fields is for.
 *
 * A *claim* announces that the databases with a prefix belong to a run that is still alive. An *XA branch* is MySQL's part of a distributed transaction.
 */
import { writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { isBeyondLoopback } from '../../io/address.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { optionalLibrary } from '../../io/libraries/optional.ts';
import { isObject } from '../../io/values.ts';
import { branchIdOf } from './branches.ts';
import type { Engine, HarnessConnection, ServerWorkspace } from './engine.ts';
import { copyDatabase, copyRows, DISABLE_ROW_CHECKS_SQL, quoted } from './mysql-copy.ts';
import { askForTls } from './mysql-login.ts';
import {
  MYSQL_REPLICATION,
  PRIMARY_SETTINGS,
  portTo,
  replicaSettings,
  statementsToFollow,
} from './mysql-replication.ts';
import { passMysql } from './mysql-wire.ts';
import { SERVER_START_TIMEOUT_MS } from './server-workspace.ts';

/** The data need not survive a crash of the server, so these settings trade durability for speed. */
const SETTINGS = ['--innodb-flush-log-at-trx-commit=0', '--innodb-log-file-size=8M', '--innodb-buffer-pool-size=32M'];

/** Neither a busy machine nor a jump of the clock must cost the program or the harness a connection. */
const LONG_TIMEOUTS = [
  '--connect-timeout=600',
  ...['wait', 'net-read', 'net-write'].map((name) => `--${name}-timeout=31536000`),
  '--max-connections=400',
];

/**
 * The purge is InnoDB's removal of old versions of rows, in the background. With one thread, it never keeps its tables locked while it
 * waits for a thread that has yet to start.
 */
const ONE_PURGE_THREAD = '--innodb-purge-threads=1';

/** An anonymous login at localhost would outrank one for any host. */
const loginsOf = (user: string): readonly string[] => [`${user}@'%'`, `${user}@localhost`];

/** A login has no comment, so its mark is a right on this database, which does not exist. */
const SETUP_MARK = 'finality_setup';

/** MariaDB and MySQL have the variables in different schemas. Those of transaction ids move with every write. */
const INVENTORY_QUERIES = [
  "select concat('the login ', user) as name, u.* from mysql.user u",
  "select concat('the login ', user) as name, host, md5(priv) from mysql.global_priv",
  "select concat('the membership of ', user, ' in ', role) as name, host, admin_option from mysql.roles_mapping",
  "select concat('a right of ', grantee, ' on ', table_schema) as name, privilege_type, is_grantable from information_schema.schema_privileges",
  "select concat('a right of ', grantee, ' on ', table_schema) as name, table_name, privilege_type from information_schema.table_privileges",
  "select concat('the database ', schema_name) as name, default_collation_name from information_schema.schemata",
  "select concat('the plugin ', plugin_name) as name, plugin_status from information_schema.plugins",
  ...['information_schema', 'performance_schema'].map(
    (schema) => `select concat('the setting ', lower(variable_name)) as name, variable_value
      from ${schema}.global_variables where lower(variable_name) not like 'gtid%'`,
  ),
];

/**
 * The logins with a right on the whole server (`USAGE` means none), or on a database or a table that is not the harness's.
 * A grantee is written `'ann'@'%'`, and the first line cuts `ann` out of it.
 */
const LOGINS_IN_USE = `select substring_index(substr(grantee, 2), '''@', 1) as name from (
    select grantee, '' as db from information_schema.user_privileges where privilege_type <> 'USAGE'
    union select grantee, table_schema from information_schema.schema_privileges
    union select grantee, table_schema from information_schema.table_privileges) rights where db not like 'finality%'`;

/** The codes of the errors for a missing right, by what was denied. */
const DENIALS = {
  database: '1044',
  login: '1045',
  table: '1142',
  column: '1143',
  administration: '1227',
  routine: '1370',
  creationUnderBinaryLog: '1419',
};

/** `XA RECOVER` lists the branches of the whole server, which may be the user's. Only those count that the program has used. */
async function preparedAmong(link: HarnessConnection, tried: readonly string[]): Promise<readonly string[]> {
  const listed = await link.rows('xa recover');
  const ids = listed.map(({ data }) => branchIdOf(`0x${Buffer.from(data as Buffer).toString('hex')}`));
  return tried.filter((xid) => ids.includes(branchIdOf(xid)));
}

const driver = () =>
  optionalLibrary('mysql2', () => import('mysql2/promise')).catch((error: Error) =>
    Promise.reject(new CouldNotRun('adapter', error.message)),
  );

/** The driver has no `unref`, and its types do not show the socket. */
function unrefSocketOf(client: unknown): void {
  const socket = isObject(client) && isObject(client.connection) ? client.connection.stream : undefined;
  if (!(socket instanceof Socket)) throw new TypeError('this version of mysql2 does not show its socket');
  socket.unref();
}

/** Starts an empty server, which gives `root` this password, and then runs the `statements`. */
async function serve(
  { folder, start, run }: ServerWorkspace,
  password: string,
  settings: readonly string[],
  statements: readonly string[] = [],
): ReturnType<Engine['start']> {
  /** Without the driver, the server would only seem never to get ready. */
  await driver();
  const [path, first] = [join(folder, 'socket'), join(folder, 'first.sql')];
  const common = ['--no-defaults', `--datadir=${join(folder, 'data')}`, ...SETTINGS];
  writeFileSync(first, [`alter user root@localhost identified by '${password}'`, ...statements, ''].join(';\n'));
  await run('mariadb-install-db', [...common, '--auth-root-authentication-method=normal', '--skip-test-db']);
  const own = [`--socket=${path}`, '--skip-networking', `--init-file=${first}`, '--character-set-server=utf8mb4'];
  return {
    server: start('mariadbd', [...common, ...own, ...LONG_TIMEOUTS, ONE_PURGE_THREAD, ...settings]),
    account: { address: { path }, user: 'root', password },
  };
}

export const MYSQL: Engine = {
  scheme: 'mysql',
  port: 3306,
  folders: () => ['/usr/sbin', '/usr/libexec'],
  start: (workspace, { acceptsAnyLogin, mayGetReplica } = {}) =>
    serve(workspace, acceptsAnyLogin ? '' : workspace.password, mayGetReplica ? PRIMARY_SETTINGS : []),
  async startReplica(workspace, primary) {
    const { port, close } = await portTo(primary);
    const replica = await serve(workspace, primary.password, replicaSettings(port), statementsToFollow(port, primary));
    void replica.server.exited.then(close);
    return replica;
  },
  replication: MYSQL_REPLICATION,
  stopSignal: 'SIGKILL',
  async connect({ address, user, password, tls, allowPublicKeyRetrieval = false }, database) {
    const { createConnection } = await driver();
    const where = 'path' in address ? { socketPath: address.path } : address;
    /** The driver hands these on to `tls.connect`, and its own type for them is narrower. */
    const tlsOptions: object | undefined = tls;
    const ssl = tls && { ssl: { ...tlsOptions, verifyIdentity: tls.checkServerIdentity === undefined } };
    const login = { user, password, ...(database && { database }) };
    const connection = await createConnection({
      ...where,
      ...login,
      ...ssl,
      allowPublicKeyRetrieval: allowPublicKeyRetrieval || !isBeyondLoopback(address),
      connectTimeout: SERVER_START_TIMEOUT_MS,
      supportBigNumbers: true,
    });
    connection.on('error', () => {});
    return {
      async rows(sql) {
        const [rows] = await connection.query(sql);
        return Array.isArray(rows) ? (rows as Record<string, unknown>[]) : [];
      },
      close: async () => connection.destroy(),
      unref: () => unrefSocketOf(connection),
    };
  },
  socketAt: (path) => path,
  askForTls,
  databases: "select schema_name as name from information_schema.schemata where schema_name <> 'information_schema'",
  logins: 'select user as name from mysql.user',
  loginsInUse: LOGINS_IN_USE,
  loginsMadeBySetup: `select user as name from mysql.db where db = '${SETUP_MARK}'`,
  async markLoginAsMadeBySetup(admin, user) {
    const accounts = await admin.rows(`select host as host from mysql.user where user = '${MYSQL.escaped(user)}'`);
    for (const { host } of accounts) {
      /** A role has no host. */
      const grantee = host === '' ? quoted(user) : `${quoted(user)}@${quoted(host)}`;
      await admin.rows(`grant show view on ${SETUP_MARK}.* to ${grantee}`);
    }
  },
  inventoryQueries: INVENTORY_QUERIES,
  /** A claim is a named lock, which ends with its connection. A connection to a database with the prefix counts as one too. */
  claim: (prefix) => `select get_lock('${prefix}', 0)`,
  claims: (prefix) => `select 1 from information_schema.processlist
    where is_used_lock('${prefix}') or db like '${prefix}%'`,
  async addLogin(admin, { user, password }) {
    /** The pattern for all names that begin with `USER_`. In a grant, a bare `_` would match any character. */
    const ownDatabases = quoted(`${user}_%`.replaceAll('_', '\\_'));
    for (const login of loginsOf(user)) {
      await admin.rows(`create user ${login} identified by '${password}'`);
      await admin.rows(`grant all on ${ownDatabases}.* to ${login}`);
    }
  },
  dropLogin: async (admin, user) => void (await admin.rows(`drop user if exists ${loginsOf(user)}`)),
  accessDeniedCodes: Object.values(DENIALS),
  creation: (name) => `create database ${name}`,
  async copy(_, template, name, account) {
    const link = await MYSQL.connect(account, template);
    await copyDatabase(link, template, name).finally(() => link.close());
  },
  async saveTogether(names, { user, password }, { folder, run }) {
    const dump = join(folder, 'setup.sql');
    /** From version 11.4 on, the clients insist on TLS even over a socket. */
    const login = [
      '--no-defaults',
      '--skip-ssl',
      `--socket=${join(folder, 'socket')}`,
      `--user=${user}`,
      `--password=${password}`,
    ];
    await run('mariadb-dump', [
      ...login,
      '--routines',
      '--events',
      '--hex-blob',
      `--result-file=${dump}`,
      '-B',
      ...names,
    ]);
    return () => run('mariadb', [...login, '--abort-source-on-error', `--execute=source ${dump}`]);
  },
  async tables(link) {
    const listed = await link.rows("show full tables where table_type in ('BASE TABLE', 'SYSTEM VERSIONED')");
    return listed.map((row) => quoted(Object.values(row)[0]));
  },
  prepared: preparedAmong,
  rollbackOf: (xid) => `xa rollback ${xid}`,
  async checksums(link) {
    const tables = await MYSQL.tables(link);
    const rows = tables.length === 0 ? [] : await link.rows(`checksum table ${tables}`);
    return new Map(tables.map((table, index) => [table, String(rows[index]?.Checksum)]));
  },
  copyRows,
  withoutChecks: [DISABLE_ROW_CHECKS_SQL, 'set innodb_lock_wait_timeout = 1, lock_wait_timeout = 1'],
  routines: `select routine_name as name from information_schema.routines where routine_schema = database()
    union select concat('trigger on ', event_object_table) from information_schema.triggers where trigger_schema = database()`,
  async drop(admin, name) {
    const others = `select id from information_schema.processlist where db = '${name}' and id <> connection_id()`;
    for (const { id } of await admin.rows(others)) await admin.rows(`kill ${id}`).catch(() => {});
    /** Another database may have a foreign key to this one. The usual wait for a lock is a day. */
    await admin.rows('set foreign_key_checks = 0, lock_wait_timeout = 60');
    await admin.rows(`drop database if exists ${quoted(name)}`);
  },
  /** The table of InnoDB's transactions is a cache that stays old while it is polled, so the status is read. */
  async isBlocked(admin, name) {
    const waiting = `select 1 from information_schema.processlist where db = '${name}' and state rlike 'User lock|^Waiting.* lock'`;
    if ((await admin.rows(waiting)).length > 0) return true;
    const [{ Status = '' } = {}] = await admin.rows('show engine innodb status');
    return new RegExp(`TRX HAS BEEN WAITING.*\\n.*\`${name}\``).test(String(Status));
  },
  /**
   * Without the right PROCESS, a wait for a row looks like work. So this query finds every busy connection, and one that is busy at
   * `pollsUntilBlocked` polls in a row counts as blocked.
   */
  waitingAmong: (ids) => `select id from information_schema.processlist where id in (${ids}) and command <> 'Sleep'`,
  pollsUntilBlocked: 10,
  async lockDatabase(link) {
    const lock = "select get_lock(concat('composite-finality ', crc32(coalesce(database(), ''))), 60) as got";
    /** `get_lock` gives 0 after its 60 seconds, and is then asked again. */
    for (let got = 0; got !== 1;) got = Number((await link.rows(lock))[0]?.got);
  },
  escaped: (text) => text.replaceAll('\\', '\\\\').replaceAll("'", "''"),
  pass: passMysql,
};
