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
given:
  - { call: POST /products, body: { id: "{schedule}", stock: 1, price: 30 }, once: true }
actions:
  checkout: { call: POST /orders, body: { id: "{order}", product: "{schedule}", quantity: 1 }, atMost: 1, failed: { status: 409 } }
books:
  charge: { sql: "select status from orders where id = '{order}'", state: /status, stands: [paid] }
always:
  stock-adds-up:
    sql: select * from products p where stock + (select coalesce(sum(quantity), 0) from orders where product = p.id) <> 1
