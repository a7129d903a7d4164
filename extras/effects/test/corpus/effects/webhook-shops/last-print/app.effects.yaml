format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL, setup: node app.js setup }
  stripe:
    preset: stripe
    env: STRIPE_URL
    webhook:
      to: POST /webhook
      secret: "env:STRIPE_WEBHOOK_SECRET"
      events: [payment_intent.succeeded]
passEnv: [TWIN]
effects:
  pay: { at: stripe, customer: true }
actions:
  order:
    call: POST /orders
    body: { email: "{order}@example.com", sku: heron }
    makes: pay
    atMost: 1
    idempotent: false
    pending: { status: 201 }
    failed: { status: 409, /error: sold_out }
books:
  pay: { sql: "select order_id from shipments join orders on id = order_id where email = '{order}@example.com'" }
always:
  stock-adds-up:
    sql: select sku from prints p where edition <> stock + (select count(*) from shipments where sku = p.sku)
