format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: api, same: order_id, do: POST /charges, undo: POST /refunds }
actions:
  purchase:
    call: POST /orders
    body: { id: "{order}", amount: 30 }
    makes: charge
  refund:
    call: POST /orders/{order}/refund
    undoes: charge
    after: purchase
books:
  charge:
    sql: select status from orders where id = '{order}'
    state: /status
    stands: [paid]
