format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  refund: { at: api, same: order, do: POST /refunds }
given:
  - { call: POST /create, body: { id: "{order}", amount: 30 } }
actions:
  refund: { call: POST /refund, body: { id: "{order}" } }
books:
  refund:
    run: sqlite3 -json {dir}/app.db "select id from orders where id = '{order}' and status = 'refunded'"
