format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
actions:
  older: { call: POST /webhook, body: { id: "{order}", seq: 1, verified: false }, leaves: payable }
  newer: { call: POST /webhook, body: { id: "{order}", seq: 2, verified: true }, makes: payable }
books:
  payable:
    sql: select id from sellers where id = '{order}' and payable = 1
