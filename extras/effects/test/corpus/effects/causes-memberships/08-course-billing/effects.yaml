format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: api, same: order_id, do: POST /charges }
  refund: { at: api, same: order_id, do: POST /refunds }
actions:
  buy: { call: POST /orders, body: { id: "{order}", account: "{order}", amount: 30 }, makes: charge }
  refund: { call: "POST /orders/{order}/refund", body: { amount: 10 }, makes: refund, after: buy }
books:
  refund: { sql: "select status from orders where id = '{order}'", state: /status, stands: [refunded] }
always:
  credits-add-up:
    sql: select * from accounts a where credits <> (select coalesce(sum(amount - refunded), 0) from orders where account = a.id and status <> 'pending')
