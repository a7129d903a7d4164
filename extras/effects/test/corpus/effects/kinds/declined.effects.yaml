format: composite-finality/effects
version: 3
services:
  shop: { run: node declined.mjs, port: "env:PORT" }
  db: { kind: postgres, env: DATABASE_URL, setup: "psql -q {db.url} -c 'create table purchases (id text primary key, open int, paid int); create table wallet as select 100 as points'" }
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: bank, do: POST /charges }
actions:
  buy: { call: "POST /purchases/{order}" }
always:
  points:
    sum:
      - { sql: "select points from wallet", value: /points }
      - { sql: "select id from purchases where open = 1", value: 30 }
