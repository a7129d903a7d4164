format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  session: { at: api, same: invoice_id, do: POST /sessions }
given:
  - { call: POST /invoices, body: { id: "{order}", amount: 30 } }
actions:
  pay: { call: "POST /checkout/{order}/pay", body: { id: "{order}-card", gateway: card }, makes: session, failed: { status: 409 } }
  page: { call: "GET /checkout/{order}", leaves: session, after: pay }
  pay-again:
    call: POST /checkout/{order}/pay
    body: { id: "{order}-bank", gateway: bank }
    makes: session
    after: page
    done: { status: [200, 409] } # either way, the invoice has its one session
