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
given:
  - { call: POST /events, body: { id: "{order}" } }
actions:
  register:
    call: POST /orders
    body: { id: "{order}", event: "{order}", amount: 30 }
    makes: charge
    failed: { status: 409 }
  cancel:
    call: POST /events/{order}/cancel
    makes: refund
    after: register
books:
  refund:
    sql: select status from orders where id = '{order}'
    state: /status
    stands: [refunded]
