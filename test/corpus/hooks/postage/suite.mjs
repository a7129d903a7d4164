// The target and the options of the hooks suite for the postage service. Model-written.
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import pg from 'pg';

const CARRIER = 'parcel-express';

async function send(providerUrl, path, fields) {
  const response = await fetch(`${providerUrl}/${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(fields),
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`The service answered ${response.status} to ${path}: ${text}`);
}

// Each reading is one statement, so that its figures come from one snapshot of the books.
async function readRow(databaseUrl, statement, values) {
  const client = new pg.Client(databaseUrl);
  // A broken connection also fails the query, which reports the error.
  client.on('error', () => {});
  await client.connect();
  try {
    return (await client.query(statement, values)).rows[0];
  } finally {
    await client.end();
  }
}

const deposit = ({ providerUrl, account, currency, amount }) =>
  send(providerUrl, 'top-ups', { reference: randomUUID(), account, currency, amount: `${amount}` });

const ledger = {
  async open({ providerUrl, account, currency, funds }) {
    await send(providerUrl, 'accounts', { account, carrier: CARRIER });
    if (funds > 0) await deposit({ providerUrl, account, currency, amount: funds });
  },

  deposit,

  // What is paid is the postage on the account's statement, less its refunds.
  balance: ({ databaseUrl, account, currency }) =>
    readRow(
      databaseUrl,
      `SELECT coalesce(sum(available), 0) AS free, coalesce(sum(held), 0) AS held,
         (SELECT coalesce(-sum(amount), 0) FROM statement_lines
          WHERE account = $1 AND currency = $2 AND kind IN ('postage', 'refund')) AS paid
       FROM balances WHERE account = $1 AND currency = $2`,
      [account, currency],
    ),

  // The carriers have pending earnings and settled balances, and the platform has its commission.
  async received({ databaseUrl, currency }) {
    const { total } = await readRow(
      databaseUrl,
      `SELECT coalesce(sum(amount), 0) AS total FROM (
         SELECT currency, amount FROM earnings WHERE NOT settled
         UNION ALL SELECT currency, amount FROM carrier_balances
         UNION ALL SELECT currency, amount FROM commissions) AS receipts
       WHERE currency = $1`,
      [currency],
    );
    return total;
  },
};

export const target = `hooks:module:${join(import.meta.dirname, 'hooks.mjs')}`;

export const options = {
  provider: { run: `node "${join(import.meta.dirname, 'service.mjs')}"` },
  database: { kind: 'postgres' },
  ledger,
};
