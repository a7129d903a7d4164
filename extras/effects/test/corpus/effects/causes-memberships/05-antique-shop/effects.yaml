format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  payment: { at: api, same: order_id, do: POST /payments }
given:
  - { call: POST /products, body: { id: "{order}", stock: 10, price: 30 } }
actions:
  checkout: { call: POST /orders, body: { id: "{order}", product: "{order}", quantity: 2 }, makes: payment }
  payment-fails: { call: POST /webhook, body: { type: payment.failed, order_id: "{order}" }, leaves: payment, after: checkout }
always:
  stock-adds-up:
    sql: select * from products p where stock + (select coalesce(sum(quantity), 0) from orders where product = p.id and status in ('paying', 'paid')) <> 10
