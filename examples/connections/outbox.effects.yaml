format: composite-finality/effects
version: 3
passEnv: [STYLE]
allow: [5672]
env: { AMQP_URL: "amqp://127.0.0.1:5672" }
oneHost: true
services:
  program: { run: node outbox.mjs, port: "env:PORT" }
  database:
    kind: postgres
    env: DATABASE_URL
    setup: psql $DATABASE_URL -c "create table outbox (id text primary key, sent boolean default false)"
given:
  - run: node queue.mjs bind {order}
actions:
  order: { call: "POST /orders/{order}" }
books:
  event: { run: "node queue.mjs list {order}", atLeastOnce: true }
