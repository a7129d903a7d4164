format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { STRIPE_SECRET_KEY: sk_test_trial }
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  database: { kind: mysql, env: DATABASE_URL, setup: node app.js migrate }
  stripe: { preset: stripe, env: STRIPE_URL, has: [pending, pending-fails, refund-fails, key-forgotten] }
effects:
  charge: { at: stripe, same: metadata.order_id }
answers:
  unknown: { status: 202 }   # "send it again later"
  failed: { status: 409, /error: [order_not_paid, too_many] }
actions:
  order: { call: POST /orders, body: { id: "{order}", unit_cents: 1500, quantity: 3, payment_method: pm_card_visa }, makes: charge }
  credit-one: { call: POST /credit-memos, body: { id: "a-{order}", order_id: "{order}", quantity: 1 }, after: order, makes: memo-a }
  credit-another: { call: POST /credit-memos, body: { id: "b-{order}", order_id: "{order}", quantity: 1 }, after: order, makes: memo-b }
  credit-all:
    call: POST /credit-memos
    body: { id: "all-{order}", order_id: "{order}", quantity: 3 }
    after: order
    undoes: charge
    makes: memo-all
    # A repeat of the order after a full refund rightly answers 200 and charges nothing.
    without: [followed, together, rival]
books:
  charge:
    sql: >-
      select amount from (select cast(unit_cents * quantity - (select coalesce(sum(amount_cents), 0) from credit_memos m
      where m.order_id = o.id and m.status = 'refunded') as signed) as amount from orders o where id = '{order}' and status = 'paid') t where amount <> 0
    amount: /amount
  memo-a: { sql: "select id from credit_memos where id = 'a-{order}' and status = 'refunded'" }
  memo-b: { sql: "select id from credit_memos where id = 'b-{order}' and status = 'refunded'" }
  memo-all: { sql: "select id from credit_memos where id = 'all-{order}' and status = 'refunded'" }
always:
  no-more-than-bought:
    sql: select o.id from orders o where quantity < (select coalesce(sum(m.quantity), 0) from credit_memos m where m.order_id = o.id and m.status <> 'failed')
  memo-amount:
    sql: select m.id from credit_memos m join orders o on o.id = m.order_id where m.amount_cents <> m.quantity * o.unit_cents
