format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  transfer: { at: api, same: withdrawal_id, do: POST /transfers }
given:
  - { call: POST /accounts, body: { id: "{order}", balance: 100 } }
actions:
  withdraw:
    call: POST /withdrawals
    body: { id: "{order}", account: "{order}", amount: 30 }
    pending: { /status: [pending, processing] }
    failed: { /status: failed }
books:
  transfer:
    run: sqlite3 -json {dir}/app.db "select status from withdrawals where id = '{order}'"
    state: /status
    stands: [completed]
always:
  balance-adds-up:
    run: sqlite3 -json {dir}/app.db "select * from accounts a where balance <> 100 - (select coalesce(sum(amount), 0) from withdrawals where account = a.id and status = 'completed')"
limits: { settleMs: 800, repairMs: 3000 } # the timer runs twice a second
