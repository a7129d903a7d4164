format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  payment: { at: api, same: payment_id, do: POST /payments, read: "GET /payments/:id", states: { stands: succeeded } }
given:
  - { call: POST /accounts, body: { id: "{order}", balance: 100 } }
actions:
  pay:
    call: POST /payments
    body: { id: "{order}", account: "{order}", amount: 30, payee: bob }
    done: { /status: sent }
    failed: [{ /status: failed }, { status: 409 }]
books:
  payment:
    run: sqlite3 -json {dir}/app.db "select status from payments where id = '{order}'"
    state: /status
    stands: [sent]
always:
  balance-adds-up:
    run: sqlite3 -json {dir}/app.db "select * from accounts a where balance <> 100 - (select coalesce(sum(amount), 0) from payments where account = a.id and status <> 'failed')"
