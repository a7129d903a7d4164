# An effects file of version 2 with every kind of member. Add to it, and never change a line: users have such files.
format: composite-finality/effects
version: 2
serve: { run: node server.js, port: "env:PORT", headers: { Authorization: "Bearer {token}" } }
worker: node worker.js
key: header:Idempotency-Key
keyForm: uuid
answers: { unknown: { /retry: true } }
limits: { rivalMs: 2000 }
database: { kind: postgres, env: DATABASE_URL, setup: npm run migrate, server: "env:TEST_SERVER", ignore: [pg_notify] }
services:
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: bank, do: POST /charges, undo: "POST /charges/:id/refund" }
  fee: { at: bank, amount: cents, do: POST /fees }
  mail: { at: bank, do: POST /mails, atLeastOnce: true, optional: true }
given:
  - { run: "node seed.js {schedule}", once: true, keep: { seat: "text:seat=*" } }
  - { call: POST /login, form: { user: "{order}" }, keep: { token: "header:X-Token" } }
  - { call: POST /graphql, graphql: "mutation { addCart {id} }", keep: { cart: /data/addCart/id } }
  - { at: bank, call: POST /mails, body: { to: "{order}" } }
  - { sql: "select id from seats where cart = '{cart}'", before: upgrade, keep: { row: /0/id } }
actions:
  pay:
    call: POST /carts/{cart}/pay
    headers: { X-Seat: "{seat}" }
    makes: [charge, seat]
    atMost: 1
    done: { /state: paid }
    failed: [{ status: 409, text: sold out }, { location: /declined }]
    pending: { status: 202 }
  refund: { call: "POST /carts/{cart}/refund", after: pay, undoes: charge, idempotent: false, without: [together] }
  upgrade: { call: "POST /seats/{row}/upgrade", after: pay, makes: upgrade, retry: unless-booked }
  fee: { call: POST /fees, amount: 150 }
  overdraw: { call: POST /overdraw, atMost: 0 }
  sweep: { run: node sweep.js, after: pay }
books:
  upgrade: { call: "GET /carts/{cart}/upgrades" }
  charge: { call: "GET /carts/{cart}", state: /state, stands: [paid] }
  seat: { run: "node seats.js {order}" }
always:
  no-debts: { sql: select * from accounts where balance < 0 }
  nothing-overdrawn: { call: GET /accounts?overdrawn, each: /data }
  seats-come-back: { run: node free-seats.js, unchangedAfter: refund }
