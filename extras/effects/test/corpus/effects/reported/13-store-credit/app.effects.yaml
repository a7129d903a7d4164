format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { DATA_DIR: "{dir}" }
setup: /usr/bin/python3 app.py migrate
oneHost: true
services:
  program: { run: /usr/bin/python3 app.py, port: "env:PORT", ready: GET /health }
answers: { failed: { status: [402, 409, 422] } }
given:
  - { call: "POST /customers/{order}/grants", body: { id: "{order}-g1", amount_cents: 600 } }
  - { call: "POST /customers/{order}/grants", body: { id: "{order}-g2", amount_cents: 400 } }
actions:
  grant: { call: "POST /customers/{order}/grants", body: { id: "{order}-g3", amount_cents: 50 }, makes: grant }
  pay: { call: "POST /customers/{order}/payments", body: { id: "{order}-p1", amount_cents: 800 }, makes: payment }
  pay-more: { call: "POST /customers/{order}/payments", body: { id: "{order}-p2", amount_cents: 500 }, makes: payment2 }
  refund: { call: POST /refunds, body: { id: "{order}-r1", payment_id: "{order}-p1", amount_cents: 400 }, after: pay, makes: refund }
  refund-rest: { call: POST /refunds, body: { id: "{order}-r2", payment_id: "{order}-p1", amount_cents: 400 }, after: refund, makes: refund2 }
  refund-all: { call: POST /refunds, body: { id: "{order}-r3", payment_id: "{order}-p1", amount_cents: 800 }, after: pay, makes: refund3 }
  refund-too-much:
    { call: POST /refunds, body: { id: "{order}-r4", payment_id: "{order}-p1", amount_cents: 801 }, after: pay, atMost: 0,
      without: [together, hang-up, kill-during, restart] }
books:
  grant:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select id from credits where grant_id = '{order}-g3' and amount_cents = 50"
  payment:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select id from payments where id = '{order}-p1' and amount_cents = 800"
  payment2:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select id from payments where id = '{order}-p2' and amount_cents = 500"
  refund:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select id from refunds where id = '{order}-r1' and amount_cents = 400"
  refund2:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select id from refunds where id = '{order}-r2' and amount_cents = 400"
  refund3:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select id from refunds where id = '{order}-r3' and amount_cents = 800"
always:
  balance-adds-up:
    run: >-
      sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select * from (select customer, sum(amount_cents - used_cents) balance,
      total(case when grant_id is not null then amount_cents end)
      - (select total(amount_cents) from payments p where p.customer = c.customer)
      + (select total(r.amount_cents) from refunds r join payments p on p.id = r.payment_id where p.customer = c.customer) expected
      from credits c group by customer) where balance <> expected or balance < 0"
  refunds-within-payment:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select id from payments p where amount_cents < (select total(amount_cents) from refunds where payment_id = p.id)"
