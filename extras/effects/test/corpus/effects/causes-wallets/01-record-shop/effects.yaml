format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api:
    env: API_URL
    key: "header:Idempotency-Key"
    webhook:
      to: POST /webhook
      secret: "env:WEBHOOK_SECRET"
      events: [payment.done]
      body: { type: payment.succeeded, order_id: "{request.order_id}" }
effects:
  payment: { at: api, same: order_id, do: POST /payments, customer: true, read: "GET /payments/:id", states: { stands: succeeded } }
given:
  - { call: POST /products, body: { id: "{order}", stock: 10 } }
actions:
  checkout:
    call: POST /orders
    body: { id: "{order}", product: "{order}", quantity: 2, amount: 30 }
    makes: payment
    pending: { /status: pending }
  return:
    call: POST /orders/{order}/return
    makes: payment
    after: checkout
books:
  payment:
    sql: select status from orders where id = '{order}'
    state: /status
    stands: [paid]
always:
  stock-adds-up:
    sql: select * from products p where stock + (select coalesce(sum(quantity), 0) from orders where product = p.id and status = 'paid') <> 10
