format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api:
    env: API_URL
    key: "header:Idempotency-Key"
    webhook:
      to: POST /webhook
      secret: "env:WEBHOOK_SECRET"
      events: [session.done]
      body: { type: payment.succeeded, checkout_id: "{request.checkout_id}", subscription_id: "sub-{request.checkout_id}" }
effects:
  session: { at: api, same: checkout_id, do: POST /sessions, customer: true }
given:
  - { call: POST /users, body: { id: "{order}" } }
actions:
  checkout: { call: POST /checkouts, body: { id: "{order}", user_id: "{order}", amount: 30 }, makes: session, pending: { /status: pending } }
  activate:
    call: POST /webhook
    body: { type: subscription.active, user_id: "{order}", subscription_id: "sub-{order}" }
    makes: premium
    after: checkout
books:
  session: { sql: "select status from payments where id = '{order}'", state: /status, stands: [succeeded] }
  premium: { sql: "select plan from users where id = '{order}'", state: /plan, stands: [premium] }
