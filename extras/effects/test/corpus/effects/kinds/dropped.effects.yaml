format: composite-finality/effects
version: 3
passEnv: [FIXED]
services:
  api: { run: node dropped.mjs, port: "env:PORT" }
  db: { kind: postgres, env: DATABASE_URL, setup: "psql -q {db.url} -c 'create table jobs (id text primary key); create table dead_jobs (id text)'" }
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  payout: { at: bank, do: POST /payouts }
actions:
  payout: { call: "POST /payouts/{order}", pending: { status: 202 } }
