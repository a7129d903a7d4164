/** A wallet on MySQL with prepared statements, refunds and a job that expires reservations. BUG names one planted bug. */
import mysql from 'mysql2/promise';

const is = (name) => process.env.BUG === name;

export const SCHEMA = [
  'CREATE TABLE accounts (id int AUTO_INCREMENT PRIMARY KEY, free decimal(20, 2))',
  'CREATE TABLE holds (id char(32) PRIMARY KEY, state char(8), account int, amount bigint, ends bigint, KEY (state))',
];

export function createHooks({ databaseUrl }) {
  const pool = mysql.createPool(databaseUrl);
  const alone = async (sql, ...values) => (await pool.execute(sql, values))[0];
  const atomic = (hook) => async (fields) => {
    const connection = await pool.getConnection();
    const run = async (sql, ...values) => (await connection.execute(sql, values))[0];
    try {
      await connection.beginTransaction();
      await run("INSERT INTO holds (id, state) VALUES (?, 'new') ON DUPLICATE KEY UPDATE id = id", fields.key);
      const [hold] = await run('SELECT * FROM holds WHERE id = ? FOR UPDATE', fields.key);
      const answer = await hook(run, hold, fields);
      const committed = connection.commit();
      if (is('commit-not-awaited') && hook === giveBack) committed.catch(() => {});
      else await committed;
      connection.release();
      return answer;
    } catch (error) {
      if (is('no-rollback')) connection.release();
      else connection.destroy();
      throw error;
    }
  };
  const credit = (run, { account, amount }) => run('UPDATE accounts SET free = free + ? WHERE id = ?', amount, account);
  const giveBack = async (run, hold) => {
    if (hold.state === 'held') await credit(run, hold);
    await run("UPDATE holds SET state = 'released' WHERE id = ? AND state <> 'posted'", hold.id);
    return 'done';
  };
  const release = atomic(giveBack);
  const sweeper = setInterval(async () => {
    const expired = await alone("SELECT id FROM holds WHERE state = 'held' AND ends < ?", Date.now() / 1000);
    for (const { id } of expired) await release({ key: id });
  }, 60_000);
  // It stands for a job that has the rows of many earlier cases before it.
  async function refundPayments() {
    for (let row = 0; row < 3_000; row++) await alone('SELECT id FROM holds WHERE id = ?', String(row));
    await alone("UPDATE accounts a JOIN holds ON account = a.id SET free = free + amount WHERE state = 'posted'");
  }
  if (is('long-job')) setTimeout(() => refundPayments().catch(() => {}), 86_400_000).unref();
  const lookup = async ({ key }) =>
    (await alone("SELECT id FROM holds WHERE id = ? AND state = 'posted'", key)).length > 0 ? 'done' : 'absent';
  return {
    reserve: atomic(async (run, hold, { act: { account, amount, currency }, seconds }) => {
      if (hold.state !== 'new') return hold.state === 'released' ? 'refused' : 'done';
      if (currency === 'JPY') return 'refused';
      const [{ free }] = await run(
        `SELECT free FROM accounts WHERE id = ? ${is('lost-update') ? '' : 'FOR UPDATE'}`,
        account,
      );
      if (free < amount) return 'refused';
      await run('UPDATE accounts SET free = ? WHERE id = ?', free - amount, account);
      const values = [account, amount, is('sweeper') ? 900 : seconds, hold.id];
      await run(
        "UPDATE holds SET state = 'held', account = ?, amount = ?, ends = unix_timestamp() + ? WHERE id = ?",
        ...values,
      );
      return 'done';
    }),
    post: atomic(async (run, hold) => {
      if (hold.state === 'held') await run("UPDATE holds SET state = 'posted' WHERE id = ?", hold.id);
      return ['held', 'posted'].includes(hold.state) ? 'done' : 'refused';
    }),
    reverse: atomic(async (run, hold, { act }) => {
      if (hold.state === 'posted') return 'done';
      await run("UPDATE holds SET state = 'posted' WHERE id = ?", hold.id);
      if (is('refund-in-two-steps')) await run('COMMIT');
      await credit(run, act);
      return 'done';
    }),
    release,
    lookup: is('error-as-absent') ? (fields) => lookup(fields).catch(() => 'absent') : lookup,
    close() {
      clearInterval(sweeper);
      return pool.end();
    },
  };
}
