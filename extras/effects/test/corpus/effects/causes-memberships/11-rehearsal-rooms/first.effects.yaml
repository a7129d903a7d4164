format: composite-finality/effects
version: 3
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  mail: { at: api, same: to, do: POST /mail }
given:
  - { call: POST /bookings, body: { id: "{order}", email: "{order}", starts: 10, ends: 12 } }
actions:
  approve: { call: "POST /bookings/{order}/approve", body: { room: "{schedule}" }, makes: [booking, mail], atMost: 1, failed: { status: 409 } }
books:
  booking: { call: GET /records, each: /bookings, where: { /id: "{order}" }, state: /status, stands: [confirmed] }
limits: { settleMs: 1500, repairMs: 4000 } # the timer runs every second
