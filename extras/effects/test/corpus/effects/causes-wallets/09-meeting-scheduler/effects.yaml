format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  entry: { at: api, same: booking_id, do: POST /events }
actions:
  book:
    call: POST /bookings
    body: { id: "{order}", slot: "{schedule}", guest: ann }
    atMost: 1
    failed: { status: 409 }
books:
  entry:
    run: sqlite3 -json {dir}/app.db "select status from bookings where id = '{order}'"
    state: /status
    stands: [confirmed]
