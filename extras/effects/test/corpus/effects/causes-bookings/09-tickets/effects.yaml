format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
actions:
  cancel: { call: POST /cancel, body: { id: "{order}" }, undoes: booking, after: book }
  book: { call: POST /book, body: { id: "{order}" }, makes: booking, failed: { status: 409 } }
books:
  booking:
    run: sqlite3 -json {dir}/app.db "select id from bookings where id = '{order}' and status = 'confirmed'"
always:
  stock-adds-up:
    run: sqlite3 -json {dir}/app.db "select * from stock where free + (select count(*) from bookings where status = 'confirmed') <> 2"
