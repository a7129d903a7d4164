format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api:
    env: API_URL
    key: "header:Idempotency-Key"
    webhook:
      to: POST /webhook
      secret: "env:WEBHOOK_SECRET"
      events: [charge.undo-failed]
      body: { id: "{event}", type: refund.failed, order_id: "{request.order_id}" }
    has: [refund-fails]
effects:
  charge: { at: api, same: order_id, do: POST /charges, undo: POST /refunds, states: { pending: received } }
  mail: { at: api, same: to, do: POST /mail, optional: true }
actions:
  checkout: { call: POST /orders, body: { id: "{order}", email: "{order}", amount: 30 }, makes: charge }
  refund: { call: "POST /orders/{order}/refund", undoes: charge, after: checkout, pending: { status: 200 } }
books:
  charge: { call: GET /records, each: /orders, where: { /id: "{order}" }, state: /status, stands: [paid], gone: [refunded] }
limits: { settleMs: 1500, repairMs: 4000 } # the timer runs every second
