format: composite-finality/effects
version: 2
passEnv: [STYLE]
serve: { run: node graphile-shop.mjs, port: "env:PORT" }
worker: node graphile-shop.mjs work
database: { kind: postgres, env: DATABASE_URL, setup: node graphile-shop.mjs migrate }
services:
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: bank, do: POST /charges }
actions:
  pay: { call: "POST /pay/{order}", pending: { status: 202 } }
books:
  charge: { sql: "select id from orders where id = '{order}' and state = 'paid'" }
