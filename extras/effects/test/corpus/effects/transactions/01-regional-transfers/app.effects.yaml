format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  program: { run: node app.mjs, port: "env:PORT", ready: GET /health }
  database:
    kind: postgres
    env: EAST_URL
    setup: psql -q -v ON_ERROR_STOP=1 -f east.sql -c 'create database west' -c '\c west' -f west.sql {database.url}
env: { WEST_URL: "postgres://{database.user}:{database.password}@{database.host}:{database.port}/west" }
actions:
  transfer: { call: POST /transfers, body: { id: "{order}", from: alice, to: bob, amount: 100 }, failed: { status: 409 } }
books:
  debit: { sql: "select amount from entries where transfer_id = '{order}'" }
  credit:
    run: psql -At $WEST_URL -c "select json_agg(e) from entries e where transfer_id = '{order}'"
allOrNone: [debit, credit]
always:
  east-adds-up: { sql: "select id from accounts where balance <> 1000 + (select coalesce(sum(amount), 0) from entries)" }
  west-adds-up:
    run: psql -At $WEST_URL -c "select count(*) from accounts where balance <> 1000 + (select coalesce(sum(amount), 0) from entries)"
