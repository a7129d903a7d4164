format: composite-finality/effects
version: 3
passEnv: [TWIN]
services:
  shop: { run: node gift-card.mjs, port: "env:PORT" }
  db: { kind: mysql, env: DATABASE_URL }
actions:
  checkout: { call: POST /checkout, body: { order: "{order}", card: GIFT, total: 50 }, makes: order }
books:
  order: { sql: "select id from orders where id = '{order}'" }
always:
  no-overdrawn-card: { sql: select * from cards where balance < 0 }
