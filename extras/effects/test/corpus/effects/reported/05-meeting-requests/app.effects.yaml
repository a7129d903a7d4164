format: composite-finality/effects
version: 3
passEnv: [TWIN]
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL, setup: node app.js migrate }
given:
  # A confirmed neighbour that ends as the wanted time starts.
  - { once: true, call: POST /bookings, body: { id: "n-{schedule}", host: "h-{schedule}", guest: cy, starts_at: "2030-01-07T08:30:00Z", ends_at: "2030-01-07T09:00:00Z" } }
  - { once: true, call: "POST /bookings/n-{schedule}/confirm" }
  - { call: POST /bookings, body: { id: "{order}", host: "h-{schedule}", guest: "{order}", starts_at: "2030-01-07T09:00:00Z", ends_at: "2030-01-07T09:30:00Z" } }
  - { call: POST /bookings, body: { id: "shift-{order}", host: "h-{schedule}", guest: di, starts_at: "2030-01-07T09:15:00Z", ends_at: "2030-01-07T09:45:00Z" } }
actions:
  confirm:
    call: "POST /bookings/{order}/confirm"
    makes: booking
    atMost: 1
    done: { /status: confirmed }
    failed: { status: 409, /error: [cancelled, slot_taken] }
  confirm-shifted:
    call: "POST /bookings/shift-{order}/confirm"
    makes: shifted
    atMost: 1
    done: { /status: confirmed }
    failed: { status: 409, /error: [cancelled, slot_taken] }
  cancel: { call: "POST /bookings/{order}/cancel", undoes: booking, makes: cancellation, done: { /status: cancelled } }
  ask-freed-time:
    call: POST /bookings
    body: { id: "again-{order}", host: "h-{schedule}", guest: ed, starts_at: "2030-01-07T09:00:00Z", ends_at: "2030-01-07T09:30:00Z" }
    after: [confirm, cancel]
    makes: asked
    failed: { status: 409, /error: slot_taken }
books:
  booking: { sql: "select id from bookings where id = '{order}' and status = 'confirmed'" }
  shifted: { sql: "select id from bookings where id = 'shift-{order}' and status = 'confirmed'" }
  cancellation: { sql: "select id from bookings where id = '{order}' and status = 'cancelled'" }
  asked: { sql: "select id from bookings where id = 'again-{order}'" }
always:
  no-overlap:
    sql: >-
      select a.id, b.id as other from bookings a join bookings b on a.host = b.host and a.id < b.id
      where a.status = 'confirmed' and b.status = 'confirmed' and a.starts_at < b.ends_at and b.starts_at < a.ends_at
  neighbour-stays:
    sql: select id from bookings where guest = 'cy' and status <> 'confirmed'
