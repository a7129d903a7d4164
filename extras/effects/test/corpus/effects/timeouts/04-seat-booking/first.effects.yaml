format: composite-finality/effects
version: 3
clock: 2d
oneHost: true
services:
  program: { run: python3 app.py, port: "env:PORT" }
env: { DATA_DIR: "{dir}" }
passEnv: [TWIN]
answers: { failed: { status: 409 } }
actions:
  hold: { call: POST /hold, body: { id: "{order}", seat: A1 } }
  paid: { call: POST /paid, body: { id: "{order}" }, after: hold }
  clean: { run: python3 app.py clean }
always:
  one-booking-a-seat:
    run: sqlite3 -json {dir}/app.db "select seat from bookings where state = 'confirmed' group by seat having count(*) > 1"
