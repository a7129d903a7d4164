format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
actions:
  run: { call: POST /run, body: { id: "{order}", amount: 30 } }
books:
  job:
    run: sqlite3 -json {dir}/app.db "select id from runs where job = '{order}'"
always:
  billed-once:
    run: sqlite3 -json {dir}/app.db "select * from wallets where balance <> 100 - 30 * (select count(distinct job) from runs)"
