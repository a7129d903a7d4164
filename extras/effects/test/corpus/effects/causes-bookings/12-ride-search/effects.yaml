format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
given:
  - { call: POST /create, body: { id: "{order}", amount: 30 } }
actions:
  cancel: { call: POST /cancel, body: { id: "{order}" }, failed: { status: 409 } }
  accept: { call: POST /accept, body: { id: "{order}", driver: d1 }, makes: ride, failed: { status: 409 } }
books:
  ride:
    sql: select id from rides where id = '{order}'
always:
  no-ride-if-cancelled:
    sql: select id from rides join orders using (id) where status = 'cancelled'
