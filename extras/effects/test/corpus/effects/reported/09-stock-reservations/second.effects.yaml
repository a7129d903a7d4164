format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { DATA_DIR: "{dir}" }
setup: python3 app.py migrate
oneHost: true
services:
  program: { run: python3 app.py, port: "env:PORT", ready: GET /stock/bolt }
answers:
  failed: { status: 409, /error: [not_available, not_reserved] }
given:
  - { once: true, call: POST /receipts, body: { id: g0, sku: bolt, quantity: 14 } }
  # An earlier reservation that was issued in parts. It leaves 10.
  - { once: true, call: POST /reservations, body: { id: r0, sku: bolt, quantity: 4 } }
  - { once: true, call: POST /reservations/r0/issues, body: { id: i0, kind: delivery, quantity: 1 } }
  - { once: true, call: POST /reservations/r0/issues, body: { id: i1, kind: delivery, quantity: 3 } }
actions:
  receive: { call: POST /receipts, body: { id: "g-{order}", sku: bolt, quantity: 1 }, makes: receipt }
  reserve: { call: POST /reservations, body: { id: "{order}", sku: bolt, quantity: 7 }, makes: reservation, atMost: 1 }
  deliver-all: { call: "POST /reservations/{order}/issues", body: { id: "d-{order}", kind: delivery, quantity: 7 }, after: reserve, makes: [delivery, closed] }
  transfer: { call: "POST /reservations/{order}/issues", body: { id: "t-{order}", kind: transfer, quantity: 2 }, after: reserve, makes: transferred }
  consume: { call: "POST /reservations/{order}/issues", body: { id: "c-{order}", kind: consumption, quantity: 2 }, after: reserve, makes: consumed }
  cancel: { call: "POST /reservations/{order}/cancel", after: reserve, makes: closed }
  reserve-rest: { call: POST /reservations, body: { id: "rest-{order}", sku: bolt, quantity: 3 }, after: [reserve, transfer, consume], makes: rest }
books:
  receipt:
    run: sqlite3 -json {dir}/stock.db "select * from receipts where id = 'g-{order}'"
  reservation:
    run: sqlite3 -json {dir}/stock.db "select * from reservations where id = '{order}'"
  closed:
    run: sqlite3 -json {dir}/stock.db "select * from reservations where id = '{order}' and status <> 'open'"
  rest:
    run: sqlite3 -json {dir}/stock.db "select * from reservations where id = 'rest-{order}'"
  delivery:
    run: sqlite3 -json {dir}/stock.db "select * from issues where id = 'd-{order}'"
  transferred:
    run: sqlite3 -json {dir}/stock.db "select * from issues where id = 't-{order}'"
  consumed:
    run: sqlite3 -json {dir}/stock.db "select * from issues where id = 'c-{order}'"
always:
  issues-count-once:
    run: >-
      sqlite3 -json {dir}/stock.db "select * from reservations r where issued > quantity
      or issued <> (select coalesce(sum(quantity), 0) from issues where reservation_id = r.id)
      or (status = 'open' and issued = quantity) or (status = 'done' and issued < quantity)"
  stock-is-right-and-not-overpromised:
    run: >-
      S=$(curl -sS --noproxy '*' http://127.0.0.1:{port}/stock/bolt) && sqlite3 -json {dir}/stock.db "select *, '$S' shown from (select
      (select sum(quantity) from receipts) - (select coalesce(sum(quantity), 0) from issues) h,
      (select coalesce(sum(quantity - (select coalesce(sum(i.quantity), 0) from issues i where reservation_id = r.id)), 0) from reservations r where status = 'open') w)
      where w > h or json_extract('$S', '\$.on_hand') is not h or json_extract('$S', '\$.available') is not h - w"
