format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
given:
  - { call: POST /create, body: { id: "{order}", amount: 30 } }
actions:
  paid: { call: POST /webhook, body: { id: "{order}", attempt: "{order}-2", status: paid }, makes: payment }
  failed: { call: POST /webhook, body: { id: "{order}", attempt: "{order}-1", status: failed }, leaves: payment }
books:
  payment:
    run: sqlite3 -json {dir}/app.db "select id from orders where id = '{order}' and status = 'paid'"
