format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { DATA_DIR: "{dir}" }
setup: /usr/bin/python3 app.py migrate
oneHost: true
services:
  program: { run: /usr/bin/python3 app.py, port: "env:PORT", ready: GET /health }
  mail: { env: MAIL_URL, routes: { "POST /messages": { id: m1 } } }
answers: { failed: { status: 409 } }
given:
  - { once: true, call: POST /slots, body: { slot: "slot-{schedule}" } }
  - { call: POST /bookings, body: { id: "{order}", slot: "slot-{schedule}", email: "{order}@example.test" } }
  - { call: POST /bookings, body: { id: "{order}-b", slot: "slot-{schedule}", email: "{order}-b@example.test" } }
  - run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select token from bookings where id in ('{order}', '{order}-b') order by id"
    keep: { token: /0/token, tokenB: /1/token }
actions:
  confirm: { call: POST /confirm, body: { token: "{token}" }, makes: appointment, atMost: 1 }
  cancel: { call: POST /cancel, body: { token: "{token}" }, undoes: appointment, after: confirm }
  confirm-other: { call: POST /confirm, body: { token: "{tokenB}" }, makes: other-appointment }
  cancel-other: { call: POST /cancel, body: { token: "{tokenB}" }, undoes: other-appointment }
  # A cancellation frees the slot: it can be asked for again.
  book-again:
    { call: POST /bookings, body: { id: "{order}-c", slot: "slot-{schedule}", email: "{order}-c@example.test" }, after: cancel, makes: request }
books:
  appointment:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select id from bookings where id = '{order}' and status = 'confirmed'"
  other-appointment:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select id from bookings where id = '{order}-b' and status = 'confirmed'"
  request:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select id from bookings where id = '{order}-c'"
always:
  one-confirmed-a-slot:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select slot from bookings where status = 'confirmed' and slot = 'slot-{schedule}' group by slot having count(*) > 1"
