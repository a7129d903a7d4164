format: composite-finality/effects
version: 3
passEnv: [TWIN]
services:
  billing: { run: node late-failure.mjs, port: "env:PORT" }
  db: { kind: postgres, env: DATABASE_URL }
  merchant: { env: MERCHANT_URL, key: "header:Idempotency-Key" }
effects:
  notice: { at: merchant, do: POST /hooks }
given:
  - { sql: "insert into top_ups values ('{order}', 'w1', 100, 'pending')" }
actions:
  succeeded: { call: POST /payments, body: { topUp: "{order}", outcome: succeeded }, makes: credit }
  failed: { call: POST /payments, body: { topUp: "{order}", outcome: failed }, makes: notice }
books:
  credit: { sql: "select id from top_ups where id = '{order}' and status = 'settled'" }
