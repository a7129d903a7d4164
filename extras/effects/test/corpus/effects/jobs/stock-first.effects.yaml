format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: node stock-first.mjs web, port: "env:PORT", ready: GET /health }
  worker:
    run: node stock-first.mjs worker
  database: { kind: postgres, env: DATABASE_URL }
  provider: { env: PROVIDER_URL, key: "header:Idempotency-Key" }
passEnv: [REPAIRED]
clock: 10m
effects:
  stock: { at: provider, same: ref, do: POST /reductions }
  charge: { at: provider, same: ref, do: POST /charges }
actions:
  order: { call: POST /orders, body: { id: "{order}" }, makes: [stock, charge], pending: { status: 200 } }
books:
  stock: { sql: "select id from orders where id = '{order}' and state = 'paid'" }
  charge: { sql: "select id from orders where id = '{order}' and state = 'paid'" }
