# examples/expiry/shop.effects.yaml in version 2. The tests vary its fields, and earlier releases can read it.
format: composite-finality/effects
version: 2
clock: 2d
serve: { run: node shop.mjs, port: "env:PORT" }
passEnv: [FIXED]
services:
  stripe:
    preset: stripe
    env: STRIPE_URL
    webhook: { to: POST /webhook, events: [payment_intent.succeeded] }
effects:
  payment: { at: stripe, customer: true }
actions:
  checkout: { call: "POST /checkout/{order}", pending: { status: 200 } }
books:
  payment: { call: "GET /orders/{order}", state: /state, stands: [paid] }
