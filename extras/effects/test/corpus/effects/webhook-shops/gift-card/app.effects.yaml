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
      events: [payment_intent.succeeded, payment_intent.canceled]
passEnv: [TWIN]
effects:
  pay: { at: stripe, customer: true }
actions:
  order:
    call: POST /orders
    body: { orderId: "{order}", giftCode: GIFT30 }
    makes: pay
    pending: { status: 200 }
    done: { status: 409, /error: order_paid }
    failed: { status: 409, /error: order_cancelled }
  cancel:
    call: "POST /orders/{order}/cancel"
    undoes: pay
    failed: { status: 409, /error: already_paid }
books:
  pay: { sql: "select card_amount from orders where id = '{order}' and status = 'paid'", amount: /card_amount }
always:
  gift-not-overspent:
    sql: >-
      select code from gift_cards where issued < balance
      + (select coalesce(sum(gift_amount), 0) from orders where gift_code = code and status = 'paid')
  gift-not-lost:
    sql: >-
      select code from gift_cards where issued > balance
      + (select coalesce(sum(gift_amount), 0) from orders where gift_code = code and status <> 'cancelled')
