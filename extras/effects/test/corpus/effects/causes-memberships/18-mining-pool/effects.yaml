format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api:
    env: API_URL
    key: "header:Idempotency-Key"
    routes: { GET /wallet: { balance: 100000 } }
effects:
  transfer: { at: api, same: run_id, do: POST /transfers }
given:
  - { call: POST /earnings, body: { id: "{order}-first", miner: "{order}", amount: 30 } }
actions:
  payout: { call: POST /runs, body: { id: "{order}" }, makes: transfer, failed: { status: 409 } }
  earn: { call: POST /earnings, body: { id: "{order}-second", miner: "{order}", amount: 5 }, makes: earning }
books:
  earning: { sql: "select amount from earnings where id = '{order}-second'" }
always:
  earnings-add-up:
    sql: select * from miners m where (select sum(amount) from earnings where miner = m.id) <> balance + (select coalesce(sum((o->>'amount')::int), 0) from runs, json_array_elements(outputs::json) o where o->>'miner' = m.id)
