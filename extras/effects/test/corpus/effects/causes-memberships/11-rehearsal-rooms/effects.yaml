format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
  api: { env: API_URL, routes: { POST /mail: {} } }
given:
  - { call: POST /bookings, body: { id: "{order}-ann", email: ann, starts: 10, ends: 12 } }
  - { call: POST /bookings, body: { id: "{order}-bob", email: bob, starts: 10, ends: 12 } }
actions:
  approve-both:
    run: | # another writer keeps the database busy while two admins approve
      sqlite3 {dir}/app.db ".timeout 5000" "begin immediate" ".shell touch {dir}/busy" ".shell sleep 3" commit &
      until [ -e {dir}/busy ]; do sleep 0.1; done
      for who in ann bob; do curl -s http://127.0.0.1:{port}/bookings/{order}-$who/approve -d '{ "room": "{order}" }' >/dev/null & done
      wait
books:
  booking: { call: GET /records, each: /bookings, where: { /room: "{order}" }, state: /status, stands: [confirmed] }
