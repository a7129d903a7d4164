// Makes the wallet's tables. All money is in euro cents.
import pg from 'pg';

const db = new pg.Client({ connectionString: process.env.BOOKS_URL ?? process.env.DATABASE_URL });
await db.connect();
await db.query(`
  -- "reserved" is the part of "balance" that is held, or captured and not yet settled.
  CREATE TABLE IF NOT EXISTS accounts (
    name text PRIMARY KEY, balance bigint NOT NULL, reserved bigint NOT NULL DEFAULT 0, version bigint NOT NULL DEFAULT 0);
  -- held -> captured -> settled, or held -> released | expired, or declined. Rows stay for ever.
  CREATE TABLE IF NOT EXISTS holds (
    key text PRIMARY KEY, state text NOT NULL, account text, amount bigint,
    created_at timestamptz NOT NULL DEFAULT now(), expires_at timestamptz, captured_at timestamptz);
  CREATE INDEX IF NOT EXISTS holds_account ON holds (account);
  CREATE TABLE IF NOT EXISTS payments (id bigserial PRIMARY KEY, key text NOT NULL, account text NOT NULL, amount bigint NOT NULL);
  CREATE INDEX IF NOT EXISTS payments_account ON payments (account);
  CREATE TABLE IF NOT EXISTS topups (id text PRIMARY KEY, account text NOT NULL, amount bigint NOT NULL);
  CREATE TABLE IF NOT EXISTS outbox (key text PRIMARY KEY);
`);
await db.end();
