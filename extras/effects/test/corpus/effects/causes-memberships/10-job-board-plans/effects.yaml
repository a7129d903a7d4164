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
effects:
  session: { at: api, same: checkout_id, do: POST /sessions }
given:
  - { call: POST /users, body: { id: "{order}" } }
actions:
  checkout: { call: POST /checkouts, body: { id: "{order}", user_id: "{order}", amount: 30 }, makes: session }
  activate:
    call: POST /webhook
    body: { type: subscription.active, user_id: "{order}", subscription_id: "sub-{order}" }
    leaves: session
    after: checkout
  paid: # the two events come in no promised order
    call: POST /webhook
    body: { type: payment.succeeded, checkout_id: "{order}", subscription_id: "sub-{order}" }
    makes: [payment, premium]
    after: activate
books:
  payment: { sql: "select status from payments where id = '{order}'", state: /status, stands: [succeeded] }
  premium: { sql: "select plan from users where id = '{order}'", state: /plan, stands: [premium] }
