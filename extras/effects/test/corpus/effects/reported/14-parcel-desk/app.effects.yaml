format: composite-finality/effects
version: 3
passEnv: [TWIN]
env: { DATA_DIR: "{dir}" }
setup: /usr/bin/python3 app.py migrate
oneHost: true
services:
  program: { run: /usr/bin/python3 app.py, port: "env:PORT", ready: GET /health }
  # The cron job, sped up so that it meets the requests; and once more before the verdict.
  worker:
    run: while true; do /usr/bin/python3 app.py hub-sync; sleep 0.5; done
  carrier: { env: CARRIER_URL, key: "header:Idempotency-Key" }
recover: /usr/bin/python3 app.py hub-sync
limits: { settleMs: 1500 }
effects:
  waybill: { at: carrier, do: POST /waybills, same: order_id, answer: { number: "{id}" }, without: [refused] }
given:
  - { call: POST /orders, body: { id: "{order}", address: 1 Main Street } }
actions:
  label: { call: "POST /orders/{order}/label", makes: waybill }
  packed: { call: "POST /orders/{order}/packed", makes: waybill, pending: { status: 200 } }
books:
  waybill:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select * from waybills where order_id = '{order}' and number is not null"
always:
  one-if-packed-else-none:
    run: sqlite3 -json -cmd ".timeout 5000" {dir}/app.db "select * from orders o where (status = 'packed') <> (select count(*) from waybills where order_id = o.id and number is not null)"
