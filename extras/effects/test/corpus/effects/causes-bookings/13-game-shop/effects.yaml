format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  delivery: { at: api, same: order, do: POST /deliveries, refusal: { status: 200, json: { status: rejected } } }
given:
  - { call: POST /create, body: { id: "{order}", amount: 30 } }
actions:
  buy: { call: POST /buy, body: { id: "{order}" }, failed: { status: 409 } }
always:
  pays-for-deliveries:
    run: sqlite3 -json {dir}/app.db "select * from wallets where balance <> 100 - 30 * (select count(*) from orders where status in ('pending', 'delivered'))"
