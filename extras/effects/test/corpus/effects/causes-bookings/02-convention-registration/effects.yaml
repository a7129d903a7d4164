format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: api, same: order, do: POST /charges }
given:
  - { call: POST /create, body: { id: "{order}", amount: 30 } }
actions:
  checkout: { call: POST /checkout, body: { id: "{order}" } }
books:
  charge:
    sql: select id from orders where id = '{order}' and status = 'paid'
