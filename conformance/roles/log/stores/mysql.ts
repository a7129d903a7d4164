/** MariaDB and MySQL: an insert that gives way, and a locking read of what it met. */
import type { ResultSetHeader, RowDataPacket } from 'mysql2';
import type { Decision } from '../../../../model/names.ts';
import type { Register, Setting } from '../decision-log.ts';
import { library, type Store } from './store.ts';

interface Row extends RowDataPacket {
  readonly value: Decision;
  readonly writer: string;
}

export const MYSQL: Store = {
  title: 'MariaDB or MySQL',
  port: 3306,
  mistakes: {
    snapshot:
      'works in a transaction that has read before, whose plain reads do not see what others have written since',
  },
  async open(url, id, mistake) {
    const { createPool } = await library('mysql2', () => import('mysql2/promise'));
    const pool = createPool({
      host: url.hostname,
      port: Number(url.port),
      user: decodeURIComponent(url.username),
      password: decodeURIComponent(url.password),
      database: decodeURIComponent(url.pathname.slice(1)),
      charset: 'utf8mb4',
      connectionLimit: 16,
      connectTimeout: 5_000,
    });
    const table = `finality_log_${id}`;
    /** Bytes: text columns take capital letters, accents and spaces at the end for no difference. */
    const columns = 'id varbinary(512), digest varbinary(128), value varchar(8) not null, writer text not null';
    try {
      await pool.query(`CREATE TABLE ${table} (${columns}, PRIMARY KEY (id, digest)) ENGINE = InnoDB`);
    } catch (error) {
      await pool.end();
      throw error;
    }
    const INSERT = `INSERT IGNORE INTO ${table} VALUES (?, ?, ?, ?)`;
    const SELECT = `SELECT value, writer FROM ${table} WHERE id = ? AND digest = ?`;
    const keyOf = ({ compositeId, compositeDigest }: Register) => [compositeId, compositeDigest];
    const [versions] = await pool.query<RowDataPacket[]>('SELECT version() AS version');
    return {
      version: String(versions[0]?.version),
      namespace: `the table ${table}`,
      async write(register, value, { name }) {
        const row = [...keyOf(register), value, name];
        if (mistake !== 'snapshot') {
          const [{ affectedRows }] = await pool.query<ResultSetHeader>(INSERT, row);
          if (affectedRows === 1) return { outcome: 'won' };
          const [[found]] = await pool.query<Row[]>(`${SELECT} LOCK IN SHARE MODE`, keyOf(register));
          return { outcome: 'refused', ...(found === undefined ? {} : { value: found.value }) };
        }
        const connection = await pool.getConnection();
        try {
          await connection.beginTransaction();
          await connection.query(SELECT, keyOf(register));
          const [{ affectedRows }] = await connection.query<ResultSetHeader>(INSERT, row);
          const [[found]] = await connection.query<Row[]>(SELECT, keyOf(register));
          await connection.commit();
          if (affectedRows === 1) return { outcome: 'won' };
          return { outcome: 'refused', ...(found === undefined ? {} : { value: found.value }) };
        } finally {
          connection.release();
        }
      },
      async read(register) {
        const [[found]] = await pool.query<Row[]>(SELECT, keyOf(register));
        return found === undefined ? { value: 'EMPTY' } : { value: found.value, writer: found.writer };
      },
      remove: async () => void (await pool.query(`DROP TABLE IF EXISTS ${table}`)),
      async settings() {
        const name = 'innodb_flush_log_at_trx_commit';
        const [rows] = await pool.query<RowDataPacket[]>('SHOW VARIABLES LIKE ?', [name]);
        return [flushSetting(name, String(rows[0]?.Value))];
      },
      close: () => pool.end(),
    };
  },
};

const flushSetting = (name: string, value: string): Setting =>
  value === '1'
    ? { name, value }
    : {
        name,
        value,
        risk: 'a crash or a power failure forgets the decisions of the last second',
        remedy: `set ${name} = 1`,
      };
