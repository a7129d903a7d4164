format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health, env: { DATA_DIR: "{dir}" } }
actions:
  checkout: { call: POST /checkout, body: { id: "{order}", skus: [cup, pot] }, atMost: 1, failed: { status: 409 } }
books:
  cart:
    run: sqlite3 -json {dir}/app.db "select id from carts where id = '{order}'"
always:
  stock-adds-up:
    run: sqlite3 -json {dir}/app.db "select * from stock where id = 'cup' and free + (select count(*) from carts) <> 5"
