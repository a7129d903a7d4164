format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { DATA_DIR: "{dir}" }
setup: python3 app.py migrate
oneHost: true
services:
  program: { run: python3 app.py, port: "env:PORT", ready: GET /health }
given:
  # Requests that must be refused. Any answer lets the run go on; the invariants judge.
  - { call: POST /orders, body: { id: "old-{order}", customer: c1, total_cents: 8400, days_since_delivery: 31 } }
  - { call: POST /orders, body: { id: "other-{order}", customer: c1, total_cents: 8400, days_since_delivery: 3 } }
  - { call: POST /refunds, body: { id: "bad-old-{order}", order_id: "old-{order}", customer: c1, amount_cents: 100 }, done: { status: [200, 409] } }
  - { call: POST /refunds, body: { id: "bad-who-{order}", order_id: "other-{order}", customer: c2, amount_cents: 100 }, done: { status: [200, 404] } }
  - { call: POST /refunds, body: { id: "bad-sum-{order}", order_id: "other-{order}", customer: c1, amount_cents: 8401 }, done: { status: [200, 409, 422] } }
actions:
  import: { call: POST /orders, body: { id: "{order}", customer: c1, total_cents: 8400, days_since_delivery: 3 }, makes: imported }
  refund-all:
    call: POST /refunds
    body: { id: "all-{order}", order_id: "{order}", customer: c1, amount_cents: 8400 }
    after: import
    makes: whole
    failed: { status: 409, /error: not_refundable }
  refund-part:
    call: POST /refunds
    body: { id: "part-{order}", order_id: "{order}", customer: c1, amount_cents: 3000 }
    after: import
    makes: part
    failed: { status: 409, /error: not_refundable }
  refund-more:
    call: POST /refunds
    body: { id: "more-{order}", order_id: "{order}", customer: c1, amount_cents: 2000 }
    after: import
    makes: more
    failed: { status: 409, /error: not_refundable }
books:
  imported: { call: "GET /orders/{order}" }
  whole:
    run: sqlite3 -json -cmd '.timeout 3000' {dir}/support.db "select * from refunds where id = 'all-{order}' and amount_cents = 8400"
  part:
    run: sqlite3 -json -cmd '.timeout 3000' {dir}/support.db "select * from refunds where id = 'part-{order}' and amount_cents = 3000"
  more:
    run: sqlite3 -json -cmd '.timeout 3000' {dir}/support.db "select * from refunds where id = 'more-{order}' and amount_cents = 2000"
always:
  refunded-once-within-total:
    run: >-
      sqlite3 -json -cmd '.timeout 3000' {dir}/support.db "select o.id, count(*) n, sum(amount_cents) cents from refunds r
      join orders o on o.id = r.order_id group by o.id having count(*) > 1 or sum(amount_cents) > max(total_cents)"
  no-forbidden-refund:
    run: sqlite3 -json -cmd '.timeout 3000' {dir}/support.db "select * from refunds where id like 'bad-%'"
