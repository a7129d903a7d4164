format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL, setup: node app.js migrate }
answers: { failed: { status: 409 } }
given:
  - { call: POST /orders, body: { id: "{order}", total_cents: 1000 } }
  - { call: POST /orders, body: { id: "{order}-unpaid", total_cents: 1000 } }
actions:
  mark-paid: { call: "POST /orders/{order}/mark-paid", makes: payment }
  partial: { call: "POST /orders/{order}/partial-refund", body: { id: "{order}-r1", amount_cents: 600 }, after: mark-paid, makes: part }
  other-partial: { call: "POST /orders/{order}/partial-refund", body: { id: "{order}-r2", amount_cents: 500 }, after: mark-paid, makes: part2 }
  refund: { call: "POST /orders/{order}/refund", body: { id: "{order}-r3" }, after: mark-paid, makes: full }
  # Staff may press mark-paid at any time, also after refunds.
  mark-after-partial: { call: "POST /orders/{order}/mark-paid", after: partial, makes: payment, without: [rival] }
  mark-after-refund: { call: "POST /orders/{order}/mark-paid", after: refund, makes: payment, without: [rival] }
  refund-again: { call: "POST /orders/{order}/refund", body: { id: "{order}-r4" }, after: mark-after-refund, atMost: 0, without: [rival, together] }
  refund-unpaid: { call: "POST /orders/{order}-unpaid/refund", body: { id: "{order}-r5" }, atMost: 0, without: [rival, together, followed] }
  partial-unpaid:
    { call: "POST /orders/{order}-unpaid/partial-refund", body: { id: "{order}-r6", amount_cents: 100 }, atMost: 0, without: [rival, together, followed] }
books:
  payment: { sql: "select id from orders where id = '{order}' and status <> 'pending'" }
  part: { sql: "select id from refunds where order_id = '{order}' and id = '{order}-r1' and amount_cents = 600" }
  part2: { sql: "select id from refunds where order_id = '{order}' and id = '{order}-r2' and amount_cents = 500" }
  full: { sql: "select id from refunds where order_id = '{order}' and id = '{order}-r3'" }
always:
  refunds-add-up:
    sql: select * from orders o where refunded_cents <> (select coalesce(sum(amount_cents), 0) from refunds where order_id = o.id)
  never-more-than-total:
    sql: select * from orders o where total_cents < (select coalesce(sum(amount_cents), 0) from refunds where order_id = o.id)
  only-paid-orders:
    sql: select r.* from refunds r join orders o on o.id = r.order_id where o.status = 'pending'
