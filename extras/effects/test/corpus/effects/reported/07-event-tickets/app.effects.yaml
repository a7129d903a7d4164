format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { STRIPE_SECRET_KEY: sk_test_trial }
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL, setup: node app.js migrate }
  stripe:
    preset: stripe
    env: STRIPE_URL
    webhook: { to: POST /webhooks/stripe, secret: "env:STRIPE_WEBHOOK_SECRET", events: [payment_intent.succeeded] }
effects:
  card: { at: stripe, customer: true, same: metadata.order_id }
given:
  - { call: POST /orders, body: { id: "cheque-{order}", tickets: 1, pay_by: cheque } }
actions:
  order-card: { call: POST /orders, body: { id: "{order}", tickets: 2, pay_by: card }, makes: card }
  order-cash: { call: POST /orders, body: { id: "cash-{order}", tickets: 3, pay_by: cash }, makes: cash-order }
  receive-cash: { call: "POST /orders/cash-{order}/receipt", after: order-cash, makes: [cash, admitted] }
  receive-cheque: { call: "POST /orders/cheque-{order}/receipt", makes: cheque }
  # Must be turned down; the invariant right-reference judges.
  receipt-for-card: { call: "POST /orders/{order}/receipt", after: order-card, done: { status: [200, 409] } }
books:
  card: { sql: "select amount_cents::int as amount from payments where order_id = '{order}'", amount: /amount }
  cash-order: { sql: "select id from orders where id = 'cash-{order}'" }
  cash: { sql: "select reference from payments where order_id = 'cash-{order}'" }
  cheque: { sql: "select reference from payments where order_id = 'cheque-{order}'" }
  admitted: { call: "GET /orders/cash-{order}", state: /payment_due, stands: [false], gone: [true] }
always:
  payment-due-is-true:
    sql: select id, pay_by, payment_due from orders o where (payment_due::int = 1) = exists (select 1 from payments p where p.order_id = o.id)
  full-amount:
    sql: select o.id from orders o left join payments p on p.order_id = o.id where o.amount_cents <> o.tickets * 4000 or p.amount_cents <> o.amount_cents
  right-reference:
    sql: select o.id, p.reference from orders o join payments p on p.order_id = o.id where p.reference <> case when o.pay_by = 'card' then o.payment_intent else o.pay_by::text end
