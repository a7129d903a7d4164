format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL }
effects:
  charge: { at: api, same: reference, do: POST /charges }
given:
  - { call: POST /wallets, body: { id: "{order}", balance: 100, minimum: 80, topup: 50 } }
actions:
  use: { call: "POST /wallets/{order}/usage", body: { id: "{order}", amount: 30 }, pending: { status: 200 } }
always:
  balance-adds-up:
    sql: select * from wallets w where balance <> 100 - (select coalesce(sum(amount), 0) from usages where wallet = w.id) + (select coalesce(sum(amount), 0) from topups where wallet = w.id and status = 'done')
limits: { settleMs: 1500, repairMs: 4000 } # the timer runs every second
