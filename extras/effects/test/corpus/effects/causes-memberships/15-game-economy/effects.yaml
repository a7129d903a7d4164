format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
given:
  - { call: POST /players, body: { id: "{order}", balance: 100 } }
actions:
  transact: { call: "POST /players/{order}/transactions", body: { id: "{order}", change: 30 } }
books:
  entry: { call: GET /records, each: /log, where: { /id: "{order}" } }
always:
  balance-adds-up:
    run: sqlite3 -json {dir}/app.db "select * from players p where balance <> 100 + (select coalesce(sum(change), 0) from log where player = p.id)"
limits: { settleMs: 3500, repairMs: 4000 } # the timer runs every three seconds
