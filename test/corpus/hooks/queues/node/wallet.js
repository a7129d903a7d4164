// The wallet's operations. A capture is final once it is committed; a job then settles it,
// which debits the balance and writes the payment. Locks are taken on the hold first, then on the account.
import { changeAccount } from './accounts.js';
import { pool, transaction } from './db.js';
import { design, variant } from './variant.js';

const GRACE_SECONDS = 60;
const isPaid = (hold) => hold?.state === 'captured' || hold?.state === 'settled';
const lockHold = async (tx, key) => (await tx.query('SELECT * FROM holds WHERE key = $1 FOR UPDATE', [key])).rows[0];
const setState = (tx, key, state) => tx.query('UPDATE holds SET state = $2 WHERE key = $1', [key, state]);
const keysWhere = async (condition) => (await pool.query(`SELECT key FROM holds WHERE ${condition}`)).rows.map(({ key }) => key);

export async function open({ account, funds }) {
  await pool.query('INSERT INTO accounts (name, balance) VALUES ($1, $2) ON CONFLICT DO NOTHING', [account, funds]);
  return 'done';
}

export const topUp = ({ id, account, amount }) => transaction(async (tx) => {
  const { rowCount: isNew } = await tx.query('INSERT INTO topups VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, account, amount]);
  if (!isNew) return 'done';
  if (variant === 'topup-skips-version') {
    // BUG: the version stays, so a concurrent writer does not notice this change.
    await tx.query('UPDATE accounts SET balance = balance + $2 WHERE name = $1', [account, amount]);
  } else if (!(await changeAccount(tx, account, ({ balance, reserved }) => ({ balance: balance + amount, reserved })))) {
    throw new Error('no such account');
  }
  return 'done';
});

/** The customer's statement, from one snapshot. A capture counts as paid before it is settled. */
export async function statement({ account }) {
  const { rows } = await pool.query(
    `SELECT balance - reserved AS free, reserved - pending AS held, booked + pending AS paid
     FROM accounts,
       (SELECT coalesce(sum(amount), 0) AS pending FROM holds WHERE account = $1 AND state = 'captured') AS h,
       (SELECT coalesce(sum(amount), 0) AS booked FROM payments WHERE account = $1) AS p
     WHERE name = $1`,
    [account],
  );
  if (!rows[0]) throw new Error('no such account');
  return rows[0];
}

export const reserve = ({ key, account, amount, seconds }) => transaction(async (tx) => {
  const lifetime = seconds + GRACE_SECONDS;
  const { rowCount: isNew } = await tx.query(
    `INSERT INTO holds (key, state, account, amount, expires_at)
     VALUES ($1, 'held', $2, $3, now() + make_interval(secs => $4)) ON CONFLICT DO NOTHING`,
    [key, account, amount, lifetime],
  );
  if (!isNew) {
    const { rowCount: isHeld } = await tx.query(
      `UPDATE holds SET expires_at = greatest(expires_at, now() + make_interval(secs => $2)) WHERE key = $1 AND state = 'held'`,
      [key, lifetime],
    );
    return isHeld ? 'done' : 'refused';
  }
  const hold = ({ balance, reserved }) => (balance - reserved >= amount ? { balance, reserved: reserved + amount } : null);
  if (await changeAccount(tx, account, hold)) return 'done';
  await setState(tx, key, 'declined');
  return 'refused';
});

/** Resolves to the outcome, and to whether this call has made the capture. */
export const capture = ({ key }) => transaction(async (tx) => {
  const hold = await lockHold(tx, key);
  if (hold?.state !== 'held') return { outcome: isPaid(hold) ? 'done' : 'refused', isNew: false };
  await tx.query(`UPDATE holds SET state = 'captured', captured_at = now() WHERE key = $1`, [key]);
  if (design === 'outbox') await tx.query('INSERT INTO outbox VALUES ($1)', [key]);
  return { outcome: 'done', isNew: true };
});

const giveBack = (tx, { account, amount }) => changeAccount(tx, account, ({ balance, reserved }) => ({ balance, reserved: reserved - amount }));

export const release = ({ key }) => transaction(async (tx) => {
  await tx.query(`INSERT INTO holds (key, state) VALUES ($1, 'released') ON CONFLICT DO NOTHING`, [key]);
  const hold = await lockHold(tx, key);
  if (isPaid(hold)) throw new Error('the hold is captured');
  if (hold.state === 'held') {
    await setState(tx, key, 'released');
    await giveBack(tx, hold);
  }
  return 'done';
});

export async function lookup({ key }) {
  const { rows } = await pool.query('SELECT state FROM holds WHERE key = $1', [key]);
  return isPaid(rows[0]) ? 'done' : 'absent';
}

export const settle = (key) => transaction(async (tx) => {
  const hold = await lockHold(tx, key);
  // BUG in settle-not-idempotent: a settled payment is settled again.
  const isDue = variant === 'settle-not-idempotent' ? isPaid(hold) : hold?.state === 'captured';
  if (!isDue) return;
  const { account, amount } = hold;
  await changeAccount(tx, account, ({ balance, reserved }) => ({ balance: balance - amount, reserved: reserved - amount }));
  await tx.query('INSERT INTO payments (key, account, amount) VALUES ($1, $2, $3)', [key, account, amount]);
  await setState(tx, key, 'settled');
});

export async function expireHolds() {
  // BUG in sweep-fixed-age: the time that was promised is ignored.
  const isOver = variant === 'sweep-fixed-age' ? `created_at < now() - interval '30 minutes'` : 'expires_at < now()';
  for (const key of await keysWhere(`state = 'held' AND ${isOver}`)) {
    await transaction(async (tx) => {
      const { rows } = await tx.query(`UPDATE holds SET state = 'expired' WHERE key = $1 AND state = 'held' AND ${isOver} RETURNING *`, [key]);
      if (rows[0]) await giveBack(tx, rows[0]);
    });
  }
}

/** The captures whose job seems to be lost. */
export const overdueCaptures = () => keysWhere(`state = 'captured' AND captured_at < now() - interval '5 minutes'`);

/** Repairs totals that a crash may have left wrong. Only boot-recount runs it. BUG: captured holds are reserved too. */
export const recountReserved = () => transaction(async (tx) => {
  await tx.query('LOCK TABLE accounts IN EXCLUSIVE MODE');
  await tx.query(`UPDATE accounts SET reserved = (SELECT coalesce(sum(amount), 0) FROM holds WHERE account = name AND state = 'held')`);
});
