format: composite-finality/effects
version: 3
passEnv: [TWIN]
# The gateway's results are written as actions. The reference "unpaid-..." never gets a success.
env: { DATA_DIR: "{dir}", WEBHOOK_SECRET: trial-secret }
setup: python3 app.py migrate
oneHost: true
services:
  program:
    run: python3 app.py
    port: "env:PORT"
    ready: GET /checkout
    sign: { signature: hmac, header: X-Signature, secret: trial-secret }
  gateway: { env: GATEWAY_URL, key: "header:Idempotency-Key" }
effects:
  # Two sessions for one reference could both be paid.
  session:
    at: gateway
    same: reference
    do: { call: POST /sessions, when: { amount_cents: 2400 } }
    answer: { pay_url: "https://gateway.test/pay/{id}" }
    without: [refused]
  unpaid-session:
    at: gateway
    same: reference
    do: { call: POST /sessions, when: { amount_cents: 2500 } }
    answer: { pay_url: "https://gateway.test/pay/{id}" }
    without: [refused]
actions:
  checkout: { call: POST /checkout, form: { reference: "{order}", sku: mug, quantity: "2", address: 1 Main St }, makes: session }
  paid: { call: POST /payment-result, body: { reference: "{order}", amount_cents: 2400, status: success }, after: checkout, makes: shipped }
  attempt-fails: { call: POST /payment-result, body: { reference: "{order}", amount_cents: 2400, status: failure }, after: checkout }
  checkout-and-leave: { call: POST /checkout, form: { reference: "unpaid-{order}", sku: shirt, quantity: "1", address: 2 Main St }, makes: unpaid-session }
  fail-and-leave: { call: POST /payment-result, body: { reference: "unpaid-{order}", amount_cents: 2500, status: failure }, after: checkout-and-leave }
books:
  shipped: { call: GET /admin/orders, each: /orders, where: { /reference: "{order}" } }
always:
  every-order-is-paid:
    run: sqlite3 -json -cmd '.timeout 3000' {dir}/shop.db "select * from orders where reference like 'unpaid-%'"
  for-the-amount-paid:
    run: >-
      sqlite3 -json -cmd '.timeout 3000' {dir}/shop.db "select * from orders
      where reference not like 'unpaid-%' and (amount_cents <> 2400 or sku <> 'mug' or quantity <> 2)"
