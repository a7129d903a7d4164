format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  payment: { at: api, same: order_id, prepare: POST /holds, commit: POST /captures, abort: POST /voids }
given:
  - { call: POST /products, body: { id: "{schedule}", stock: 1 }, once: true }
actions:
  checkout:
    call: POST /orders
    body: { id: "{order}", product: "{schedule}", quantity: 1, amount: 30 }
    atMost: 1
    failed: { status: 409 }
books:
  payment:
    sql: select status from orders where id = '{order}'
    state: /status
    stands: [complete]
always:
  no-negative-stock:
    sql: select * from products where stock < 0
