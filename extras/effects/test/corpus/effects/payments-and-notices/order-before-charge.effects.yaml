format: composite-finality/effects
version: 3
passEnv: [TWIN]
services:
  shop: { run: node order-before-charge.mjs, port: "env:PORT" }
  db: { kind: postgres, env: DATABASE_URL }
given:
  - { sql: "insert into orders values ('{order}', 'new', 'open')" }
actions:
  charge-paid: { call: POST /webhook, body: { type: charge.paid, order: "{order}" }, leaves: paid }
  order-paid: { call: POST /webhook, body: { type: order.paid, order: "{order}" }, makes: paid }
books:
  paid: { sql: "select id from orders where id = '{order}' and status = 'paid'" }
