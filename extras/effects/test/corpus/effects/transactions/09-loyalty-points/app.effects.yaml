format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  # The queue has a fixed name, so each schedule starts with an empty one. Run with --jobs 1.
  program: { run: node till.mjs, port: "env:PORT", ready: GET /health, fresh: true }
  worker:
    run: PORT=0 node points.mjs
  database: { kind: postgres, env: DATABASE_URL, setup: "psql -q -v ON_ERROR_STOP=1 -f schema.sql {database.url}" }
setup: node ../shared/delete-queue.mjs purchases
allow: [5672]
env: { AMQP_URL: "amqp://127.0.0.1:5672" }
actions:
  buy: { call: POST /purchases, body: { id: "{order}", member: alice, amount: 30 } }
books:
  purchase: { sql: "select id from purchases where id = '{order}'" }
  award: { sql: "select points from awards where purchase_id = '{order}'" }
allOrNone: [purchase, award]
always:
  points-add-up: { sql: "select * from members where points <> (select coalesce(sum(points), 0) from awards)" }
