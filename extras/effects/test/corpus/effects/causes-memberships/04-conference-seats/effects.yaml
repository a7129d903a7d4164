format: composite-finality/effects
version: 3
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
      events: [payment.done]
      body: { type: payment.received, reservation_id: "{request.reservation_id}" }
effects:
  payment: { at: api, same: reservation_id, do: POST /payments, customer: true, undo: POST /refunds }
given:
  - { call: POST /events, body: { id: "{order}", seats: 10, price: 30 } }
actions:
  reserve:
    call: POST /reservations
    body: { id: "{order}", event: "{order}", quantity: 2 }
    makes: payment
    pending: { /status: pending }
books:
  payment: { sql: "select status from reservations where id = '{order}'", state: /status, stands: [confirmed] }
always:
  seats-add-up:
    sql: select * from events e where seats + (select coalesce(sum(quantity), 0) from reservations where event = e.id and status in ('pending', 'confirmed')) <> 10
clock: 6d
