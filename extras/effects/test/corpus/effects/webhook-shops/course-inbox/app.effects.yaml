format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL, setup: node app.js setup }
  stripe:
    preset: stripe
    env: STRIPE_URL
    webhook:
      to: POST /webhook
      secret: "env:STRIPE_WEBHOOK_SECRET"
      events: [payment_intent.succeeded, payment_intent.payment_failed, charge.refunded]
passEnv: [TWIN]
effects:
  pay: { at: stripe, customer: true }
actions:
  enrol:
    call: POST /enrol
    body: { student: "{order}", course: algebra }
    keep: { intent: /paymentIntent }
    makes: pay
    pending: { status: 200 }
  refund: # by staff, in Stripe's dashboard
    run: >-
      curl -fsS {stripe.url}/v1/refunds -H "Idempotency-Key: refund-{order}" -d payment_intent={intent}
    undoes: pay
    after: enrol
books:
  pay: { sql: "select order_id from enrolments where student = '{order}'" }
