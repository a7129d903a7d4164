format: composite-finality/effects
version: 3
clock: 2d
passEnv: [FIXED]
oneHost: true
services:
  program: { run: python3 E07.py server, port: "env:PORT" }
  database: { kind: postgres, env: DATABASE_URL, setup: python3 E07.py init }
  stripe:
    { preset: stripe, env: PAY_URL, webhook: { to: POST /webhook, secret: unused, events: [payment_intent.succeeded] } }
effects:
  pay: { at: stripe, customer: true }
actions:
  checkout: { call: POST /checkout, body: { id: "{order}" }, makes: pay, pending: { status: 200 } }
  expire: { run: python3 E07.py expire, after: checkout, unpaid: true }
books:
  pay: { sql: "select state from tickets where id = '{order}'", state: /state, stands: [paid] }
