format: composite-finality/effects
version: 3
clock: 25d
oneHost: true
services:
  program: { run: python3 app.py, port: "env:PORT" }
  psp: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
effects:
  money: { at: psp, same: order, do: POST /payments, undo: POST /refunds, optional: true }
given:
  - { at: psp, before: paid, call: POST /payments, body: { order: "{order}", amount: 50 } }
actions:
  order: { call: POST /order, body: { id: "{order}", amount: 50 } }
  paid: { call: POST /paid, body: { id: "{order}" }, after: order, makes: money }
  expire: { run: python3 app.py expire }
  settle: { run: python3 app.py settle }
books:
  money:
    run: sqlite3 -json {dir}/app.db "select state from orders where id = '{order}'"
    state: /state
    stands: [confirmed]
