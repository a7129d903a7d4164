format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: api, same: payment_id, do: POST /charges }
  refund: { at: api, same: refund_id, do: POST /refunds }
  transfer: { at: api, same: refund_id, do: POST /transfers, undo: "POST /transfers/:id/reverse" }
actions:
  pay: { call: POST /payments, body: { id: "{order}", merchant: shop, amount: 30 }, makes: charge }
  refund:
    call: POST /payments/{order}/refunds
    body: { id: "{order}", amount: 30 }
    makes: [refund, transfer]
    after: pay
    failed: [{ /status: error }, { status: 409 }]
books:
  refund: { sql: "select status from refunds where id = '{order}'", state: /status, stands: [done] }
