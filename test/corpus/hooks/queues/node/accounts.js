// Changes an account's totals inside a transaction, safely against concurrent changes.
// `change` gets { balance, reserved } and returns the new totals, or null to decline.
import { design, variant } from './variant.js';

const READ = 'SELECT balance, reserved, version FROM accounts WHERE name = $1';
const WRITE = 'UPDATE accounts SET balance = $2, reserved = $3, version = version + 1 WHERE name = $1';

const lastInLine = new Map();

/** Takes this process's mutex of the account until the transaction ends. */
async function takeMutex(tx, name) {
  const before = lastInLine.get(name);
  lastInLine.set(name, new Promise((unlock) => tx.atEnd(unlock)));
  await before;
}

async function changeUnderLock(tx, name, change) {
  const usesMutex = variant === 'process-mutex'; // BUG: other processes do not see the mutex.
  if (usesMutex) await takeMutex(tx, name);
  const [account] = (await tx.query(usesMutex ? READ : `${READ} FOR UPDATE`, [name])).rows;
  const next = account && change(account);
  if (!next) return false;
  await tx.query(WRITE, [name, next.balance, next.reserved]);
  return true;
}

async function changeByVersion(tx, name, change) {
  for (;;) {
    const [account] = (await tx.query(READ, [name])).rows;
    const next = account && change(account);
    if (!next) return false;
    const { rowCount } = await tx.query(`${WRITE} AND version = $4`, [name, next.balance, next.reserved, account.version]);
    if (rowCount) return true;
  }
}

/** Resolves to false if there is no such account, or `change` has declined. */
export const changeAccount = design === 'versions' ? changeByVersion : changeUnderLock;
