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
    webhook:
      to: POST /webhook
      secret: "env:WEBHOOK_SECRET"
      events: [refund.done]
      body: { id: "{event}", type: charge.refunded, order_id: "{request.order_id}" }
effects:
  charge: { at: api, same: order_id, do: POST /charges }
  refund: { at: api, same: order_id, do: POST /refunds }
  mail: { at: api, same: to, do: POST /mail }
actions:
  join: { call: POST /orders, body: { id: "{order}", email: "{order}", amount: 30 }, makes: charge }
  refund: { call: "POST /orders/{order}/refund", makes: [refund, note, mail], after: join }
books:
  note: { sql: "select text from notes where order_id = '{order}'" }
limits: { settleMs: 1500, repairMs: 4000 } # the timer runs every second
