format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api:
    env: API_URL
    key: "header:Idempotency-Key"
    webhook:
      to: POST /webhook
      secret: "env:WEBHOOK_SECRET"
      events: [payment.done]
      body: { id: "{event}", type: checkout.completed, order_id: "{request.order_id}" }
effects:
  payment: { at: api, same: order_id, do: POST /payments, customer: true }
given:
  - { call: POST /accounts, body: { id: "{order}", balance: 100 } }
actions:
  checkout:
    call: POST /orders
    body: { id: "{order}", account: "{order}", amount: 30 }
    pending: { /status: pending }
books:
  payment:
    run: sqlite3 -json {dir}/app.db "select status from orders where id = '{order}'"
    state: /status
    stands: [paid]
always:
  balance-adds-up:
    run: sqlite3 -json {dir}/app.db "select * from accounts a where balance <> 100 + (select coalesce(sum(amount), 0) from orders where account = a.id and status = 'paid')"
