format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, routes: { POST /payments: { id: pay_1 } } }
given:
  - { call: POST /orders, body: { id: "{order}", amount: 30 } }
actions:
  succeeded:
    call: POST /webhook
    body: { type: payment.succeeded, order_id: "{order}" }
    makes: payment
  failed:
    call: POST /webhook
    body: { type: payment.failed, order_id: "{order}" }
    leaves: payment
books:
  payment:
    sql: select status from orders where id = '{order}'
    state: /status
    stands: [paid]
