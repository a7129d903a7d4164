format: composite-finality/effects
version: 3
passEnv: [STYLE]
services:
  shop: { run: node graphile-shop.mjs, port: "env:PORT" }
  worker: { run: node graphile-shop.mjs work }
  database: { kind: postgres, env: DATABASE_URL, setup: node graphile-shop.mjs migrate }
  bank: { env: BANK_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: bank, do: POST /charges }
actions:
  pay: { call: "POST /pay/{order}", pending: { status: 202 } }
books:
  charge: { sql: "select id from orders where id = '{order}' and state = 'paid'" }
