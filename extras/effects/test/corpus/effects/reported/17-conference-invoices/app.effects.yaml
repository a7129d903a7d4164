format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { DATA_DIR: "{dir}" }
setup: /usr/bin/python3 app.py migrate
oneHost: true
services:
  program:
    run: /usr/bin/python3 app.py
    port: env:PORT
    ready: GET /health
    sign: { signature: hmac, header: X-Signature, secret: "env:WEBHOOK_SECRET" }
  gateway: { env: GATEWAY_URL, key: "header:Idempotency-Key" }
effects:
  page: { at: gateway, do: POST /pages, same: reference, amount: amount_cents, answer: { url: "https://gateway.test/{id}" }, without: [refused] }
answers: { failed: { status: 409 } }
actions:
  invoice: { call: POST /invoices, body: { id: "{order}", attendee: Ada, amount_cents: 900 }, makes: page, amount: 900 }
  declined:
    { call: POST /gateway/notify, after: invoice, makes: decline-logged,
      body: { transaction_id: "{order}-t1", reference: "{order}", amount_cents: 900, approved: false } }
  approved:
    { call: POST /gateway/notify, after: invoice, makes: [paid, approval-logged],
      body: { transaction_id: "{order}-t2", reference: "{order}", amount_cents: 900, approved: true } }
  approved-other-amount:
    { call: POST /gateway/notify, after: invoice, makes: other-logged,
      body: { transaction_id: "{order}-t3", reference: "{order}", amount_cents: 100, approved: true } }
books:
  paid: { call: "GET /invoices/{order}", state: /status, stands: [paid] }
  decline-logged:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select * from payments where transaction_id = '{order}-t1'"
  approval-logged:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select * from payments where transaction_id = '{order}-t2'"
  other-logged:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select * from payments where transaction_id = '{order}-t3'"
always:
  paid-iff-approved:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select * from invoices i where (status = 'paid') <> exists (select 1 from payments where invoice_id = i.id and approved and amount_cents = i.amount_cents)"
