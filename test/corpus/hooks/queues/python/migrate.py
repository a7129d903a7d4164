"""Makes the wallet's tables. All money is in euro cents."""
import os

import psycopg2

SCHEMA = """
-- held -> captured -> settled, or held -> released | expired, or declined. Rows stay for ever.
CREATE TABLE IF NOT EXISTS holds (
  key text PRIMARY KEY, state text NOT NULL, account text, amount bigint, expires_at timestamptz, captured_at timestamptz);
CREATE INDEX IF NOT EXISTS holds_account ON holds (account);
CREATE TABLE IF NOT EXISTS topups (id text PRIMARY KEY, account text NOT NULL, amount bigint NOT NULL);

-- The design "row-locks".
CREATE TABLE IF NOT EXISTS accounts (
  name text PRIMARY KEY, available bigint NOT NULL, reserved bigint NOT NULL DEFAULT 0, spent bigint NOT NULL DEFAULT 0);

-- The design "journal": each entry has the changes of the three totals.
CREATE TABLE IF NOT EXISTS journal (
  id bigserial PRIMARY KEY, account text NOT NULL, available bigint NOT NULL, reserved bigint NOT NULL, spent bigint NOT NULL);
CREATE INDEX IF NOT EXISTS journal_account ON journal (account);
"""

connection = psycopg2.connect(os.environ.get("BOOKS_URL") or os.environ["DATABASE_URL"])
with connection, connection.cursor() as cursor:
    cursor.execute(SCHEMA)
connection.close()
