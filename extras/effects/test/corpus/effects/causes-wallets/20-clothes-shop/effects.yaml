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
      body: { type: refund.created, refund: "{id}", order_id: "{request.order_id}", amount: 10 }
effects:
  charge: { at: api, same: order_id, do: POST /charges }
  refund: { at: api, same: order_id, do: POST /refunds }
actions:
  purchase:
    call: POST /orders
    body: { id: "{order}", amount: 30 }
    makes: charge
  refund:
    call: POST /orders/{order}/refunds
    body: { id: "refund-{order}", amount: 10 }
    after: purchase
books:
  refund:
    sql: select id from refunds where order_id = '{order}'
