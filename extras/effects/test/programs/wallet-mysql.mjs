// The wallet's statements for MariaDB. Those with values are prepared.
import { createPool } from 'mysql2/promise';

const pool = createPool(process.env.DATABASE_URL);

export const SQL = {
  seen: 'select 1 from seen where id = ?',
  mark: 'insert ignore into seen values (?)',
  credit: 'insert into credits values (?, ?)',
  lock: 'select get_lock(?, 60)',
  unlock: 'select release_lock(?)',
};

export async function connect() {
  const connection = await pool.getConnection();
  return {
    async db(sql, values) {
      const [rows] = await (values === undefined ? connection.query(sql) : connection.execute(sql, values));
      return rows.affectedRows ?? rows.length;
    },
    release: (isSound) => (isSound ? connection.release() : connection.destroy()),
  };
}
