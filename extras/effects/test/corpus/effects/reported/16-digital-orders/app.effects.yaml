format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { STRIPE_SECRET_KEY: sk_test_trial }
oneHost: true
services:
  program:
    run: node app.js
    port: env:PORT
    ready: GET /health
    sign: { signature: stripe, secret: "env:STRIPE_WEBHOOK_SECRET" }
  database: { kind: postgres, env: DATABASE_URL, setup: node app.js migrate }
  stripe: { preset: stripe, env: STRIPE_URL }
effects:
  intent: { at: stripe, same: metadata.order_id, customer: true, without: [refused] }
answers: { failed: { status: 409 } }
# The mock's customer does not try a second card, so the events are written as actions.
actions:
  order: { call: POST /orders, body: { id: "{order}", amount_cents: 900 }, keep: { intent: /payment_intent }, makes: intent, amount: 900 }
  declined:
    call: POST /webhooks/stripe
    after: order
    makes: decline-logged
    body:
      id: evt_{order}_1
      object: event
      type: payment_intent.payment_failed
      created: 1798300001
      data:
        object: { id: "{intent}", object: payment_intent, amount: 900, amount_received: 0, currency: usd, status: requires_payment_method, metadata: { order_id: "{order}" } }
  declined-again:
    call: POST /webhooks/stripe
    after: order
    makes: second-decline-logged
    body:
      id: evt_{order}_2
      object: event
      type: payment_intent.payment_failed
      created: 1798300002
      data:
        object: { id: "{intent}", object: payment_intent, amount: 900, amount_received: 0, currency: usd, status: requires_payment_method, metadata: { order_id: "{order}" } }
  succeeded:
    call: POST /webhooks/stripe
    after: order
    makes: [paid, success-logged]
    body:
      id: evt_{order}_3
      object: event
      type: payment_intent.succeeded
      created: 1798300003
      data:
        object: { id: "{intent}", object: payment_intent, amount: 900, amount_received: 900, currency: usd, status: succeeded, metadata: { order_id: "{order}" } }
books:
  paid: { call: "GET /orders/{order}", state: /status, stands: [paid] }
  decline-logged: { sql: "select * from payment_attempts where event_id = 'evt_{order}_1' and outcome = 'failed'" }
  second-decline-logged: { sql: "select * from payment_attempts where event_id = 'evt_{order}_2' and outcome = 'failed'" }
  success-logged: { sql: "select * from payment_attempts where order_id = '{order}' and outcome = 'succeeded'" }
always:
  paid-iff-succeeded:
    sql: select * from orders o where (status = 'paid') <> exists (select 1 from payment_attempts where order_id = o.id and outcome = 'succeeded')
