/**
 * Implements the decision log on MariaDB or MySQL, for `finality test log`. A write is an `INSERT IGNORE`. If the row exists, a locking read then returns the
 * decision that has won. `id` makes the table's name unique, and `mistake` selects a wrong write that the suite must catch.
 */
import { connect } from 'node:net';
import type { PoolOptions, ResultSetHeader, RowDataPacket } from 'mysql2';
import { optionalLibrary } from '../../../conformance/io/libraries/optional.ts';
import type { Register } from '../../../conformance/kit/contract/decision-log.ts';
import type { Decision } from '../../../model/names.ts';
import { mysqlSettings } from './mysql-settings.ts';
import { type Connection, closingOnError, type Store } from './store.ts';
import { hostOf } from './tls.ts';

interface Row extends RowDataPacket {
  readonly value: Decision;
  readonly writer: string;
}

export const MYSQL: Store = {
  title: 'MariaDB or MySQL',
  schemes: ['mysql', 'mysqls', 'mariadb'],
  port: 3306,
  transports: ['require', 'disable'],
  withCa: 'verify-ca',
  mistakes: {
    snapshot:
      'works in a transaction that has read before, whose plain reads do not see what others have written since',
  },
  async open(connection, id, mistake) {
    const { createPool } = await optionalLibrary('mysql2', () => import('mysql2/promise'));
    const pool = createPool(optionsOf(connection));
    const table = `finality_log_${id}`;
    /** The keys are varbinary: text collations ignore case, accents and trailing spaces, so different ids would collide. */
    const columns = 'id varbinary(512), digest varbinary(128), value varchar(8) not null, writer text not null';
    const version = await closingOnError(
      () => pool.end().catch(() => {}),
      async () => {
        const [[row]] = await pool.query<RowDataPacket[]>('SELECT version() AS version');
        await pool.query(`CREATE TABLE ${table} (${columns}, PRIMARY KEY (id, digest)) ENGINE = InnoDB`);
        return String(row?.version);
      },
    );
    const INSERT = `INSERT IGNORE INTO ${table} VALUES (?, ?, ?, ?)`;
    const SELECT = `SELECT value, writer FROM ${table} WHERE id = ? AND digest = ?`;
    const keyOf = ({ compositeId, compositeDigest }: Register) => [compositeId, compositeDigest];
    return {
      version,
      namespace: `the table ${table}`,
      async write(register, value, { name }) {
        const row = [...keyOf(register), value, name];
        if (mistake !== 'snapshot') {
          const [{ affectedRows }] = await pool.query<ResultSetHeader>(INSERT, row);
          if (affectedRows === 1) return { outcome: 'won' };
          const [[found]] = await pool.query<Row[]>(`${SELECT} LOCK IN SHARE MODE`, keyOf(register));
          return { outcome: 'refused', ...(found === undefined ? {} : { value: found.value }) };
        }
        const session = await pool.getConnection();
        try {
          await session.beginTransaction();
          await session.query(SELECT, keyOf(register));
          const [{ affectedRows }] = await session.query<ResultSetHeader>(INSERT, row);
          const [[found]] = await session.query<Row[]>(SELECT, keyOf(register));
          await session.commit();
          if (affectedRows === 1) return { outcome: 'won' };
          return { outcome: 'refused', ...(found === undefined ? {} : { value: found.value }) };
        } finally {
          session.release();
        }
      },
      async read(register) {
        const [[found]] = await pool.query<Row[]>(SELECT, keyOf(register));
        return found === undefined ? { value: 'EMPTY' } : { value: found.value, writer: found.writer };
      },
      remove: async () => void (await pool.query(`DROP TABLE IF EXISTS ${table}`)),
      settings: () => mysqlSettings(async (sql) => (await pool.query<RowDataPacket[]>(sql))[0]),
      close: () => pool.end(),
    };
  },
};

/** The socket goes to `via`, which may be the suite's proxy, while the client is given the real address, `server()`. */
function optionsOf({ user, password, database, params, via, server, tls }: Connection): PoolOptions {
  const at = server();
  const { mode, ...files } = tls ?? {};
  return {
    user,
    password,
    database,
    /** The server takes a socket in the file system for secure, and the client must do the same. */
    ...('path' in at ? { socketPath: at.path } : at),
    ...(mode && { ssl: { ...files, rejectUnauthorized: mode !== 'require', verifyIdentity: mode === 'verify-full' } }),
    /** Without TLS the default login needs the server's key, which another machine on the way could replace. */
    allowPublicKeyRetrieval:
      params.get('allowPublicKeyRetrieval') === 'true' || /^(localhost|127(\.\d+){3}|::1)$/.test(hostOf(at)),
    /** mysql2 checks a name against `config.host`, and leaves an IP address to Node, which takes it from `_host`. */
    stream: ({ config }: { readonly config: { host: string } }) => {
      config.host = hostOf(server());
      return Object.assign(connect({ ...via, noDelay: true }), { _host: config.host });
    },
    charset: 'utf8mb4',
    connectionLimit: 16,
    connectTimeout: 5_000,
  };
}
