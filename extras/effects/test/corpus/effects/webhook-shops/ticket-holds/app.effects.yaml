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
      events: [checkout.session.completed, checkout.session.expired]
passEnv: [TWIN]
effects:
  pay: { at: stripe }
env: { HOLD_SECONDS: "0" }
actions:
  checkout:
    call: POST /checkout
    body: { cartId: "{order}", show: gala }
    makes: pay
    atMost: 1
    pending: { status: 200 }
    done: { status: 409, /error: order_paid }
    failed: { status: 409, /error: [sold_out, order_released] }
  sweep: { call: POST /jobs/release-holds, after: checkout }
books:
  pay: { sql: "select id from tickets where order_id = '{order}'" }
always:
  seats-add-up:
    sql: >-
      select id from shows s where capacity <> available
      + (select count(*) from orders where show_id = s.id and status = 'held')
      + (select count(*) from tickets where show_id = s.id)
