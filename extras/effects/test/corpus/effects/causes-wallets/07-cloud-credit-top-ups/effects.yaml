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
      events: [charge.done]
      body: { type: charge.succeeded, transaction: "{request.transaction}" }
effects:
  charge: { at: api, same: order_id, do: POST /charges }
given:
  - { call: POST /accounts, body: { id: "{order}", balance: 100 } }
actions:
  topup:
    call: POST /topups
    body: { order_id: "{order}", account: "{order}", amount: 30 }
books:
  charge:
    sql: select status from transactions where order_id = '{order}'
    state: /status
    stands: [succeeded]
always:
  balance-adds-up:
    sql: select * from accounts a where balance <> 100 + (select coalesce(sum(amount), 0) from transactions where account = a.id and status = 'succeeded')
