format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  database: { kind: mysql, env: DATABASE_URL, setup: node app.js migrate }
  pay: { env: PAY_URL, key: "header:Idempotency-Key" }
effects:
  # The mock cannot commit after an abort, but this provider can go from cancelled to paid. So the words are bent:
  # held = pending, stands = cancelled, gone = paid. Only the steps below call commit, abort and undo; nothing is claimed of it.
  transaction:
    at: pay
    same: reference
    prepare: POST /transactions
    read: GET /transactions/:id
    commit: POST /transactions/:id/expire
    abort: POST /transactions/:id/pay
    undo: POST /transactions/:id/pay-late
    states: { held: pending, stands: cancelled, gone: paid }
    answer: { url: "https://pay.test/{id}" }
    harmlessHold: true
    optional: true
    without: [refused]
answers: { failed: { status: 409 } }
given:
  - { call: POST /orders, body: { id: "{order}", sku: kettle, quantity: 2 }, keep: { tx: /transaction_id } }
  - { before: cancelled, at: pay, call: "POST /transactions/{tx}/expire", done: { status: [200, 409] }, failed: { status: 404 } }
  - { before: paid, at: pay, call: "POST /transactions/{tx}/pay", done: { status: [200, 409] }, failed: { status: 404 } }
  - { before: paid, at: pay, call: "POST /transactions/{tx}/pay-late", done: { status: [200, 409] }, failed: { status: 404 } }
  - { before: paid-late, at: pay, call: "POST /transactions/{tx}/pay-late", done: { status: [200, 409] }, failed: { status: 404 } }
actions:
  paid: { call: POST /payments/notify, body: { transaction_id: "{tx}" }, makes: payment }
  cancelled: { call: POST /payments/notify, body: { transaction_id: "{tx}" } }
  paid-late: { call: POST /payments/notify, body: { transaction_id: "{tx}" }, after: cancelled, makes: payment }
  # Another order takes the freed stock, so that a late payment has to wait.
  buy: { call: POST /orders, body: { id: "{order}-b", sku: kettle, quantity: 4 }, after: cancelled, makes: other-order }
  ship: { call: "POST /orders/{order}/ship", after: paid, makes: shipment }
  ship-reopened: { call: "POST /orders/{order}/ship", after: paid-late, makes: shipment, without: [rival] }
  ship-unpaid: { call: "POST /orders/{order}-b/ship", after: buy, atMost: 0, without: [rival, together] }
books:
  payment: { sql: "select id from orders where id = '{order}' and status in ('processing', 'backordered', 'shipped')" }
  shipment: { sql: "select id from orders where id = '{order}' and status = 'shipped'" }
  other-order: { sql: "select id from orders where id = '{order}-b'" }
always:
  salable-adds-up:
    sql: >-
      select sku from products p where (select coalesce(sum(quantity), 0) from reservations r where r.sku = p.sku)
      + (select coalesce(sum(quantity), 0) from orders o where o.sku = p.sku and status in ('pending_payment', 'processing')) <> 0
  never-negative:
    sql: select sku from products p where on_hand < 0 or on_hand + (select coalesce(sum(quantity), 0) from reservations r where r.sku = p.sku) < 0
  shipped-once:
    sql: select sku from products where sku = 'kettle' and on_hand + (select coalesce(sum(quantity), 0) from orders where sku = 'kettle' and status = 'shipped') <> 5
