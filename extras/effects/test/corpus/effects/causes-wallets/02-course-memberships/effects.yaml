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
    routes: { "GET /subscriptions/:id": { id: sub_1 } }
    webhook:
      to: POST /webhook
      secret: "env:WEBHOOK_SECRET"
      events: [payment.done]
      body: { id: "{event}", type: checkout.completed, order_id: "{request.order_id}", subscription: sub_1 }
effects:
  payment: { at: api, same: order_id, do: POST /payments, customer: true }
actions:
  checkout:
    call: POST /orders
    body: { id: "{order}", member: ann, amount: 30 }
    pending: { /status: pending }
books:
  payment:
    sql: select status from orders where id = '{order}'
    state: /status
    stands: [paid]
  membership:
    sql: select id from memberships where id = '{order}'
