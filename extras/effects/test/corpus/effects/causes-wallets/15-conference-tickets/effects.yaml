format: composite-finality/effects
version: 3
clock: 10m
oneHost: true
services:
  program: { run: python3 -B app.py, port: "env:PORT", ready: GET /health }
  database: { kind: postgres, env: DATABASE_URL }
  api: { env: API_URL, key: "header:Idempotency-Key" }
effects:
  charge: { at: api, same: order_id, do: POST /charges }
given:
  - { call: POST /products, body: { id: "{order}", stock: 10 } }
actions:
  purchase:
    call: POST /orders
    body: { id: "{order}", product: "{order}", quantity: 2, amount: 30 }
    done: { /status: paid }
    failed: [{ /status: [declined, closed] }, { status: 409 }]
books:
  charge:
    sql: select status from orders where id = '{order}'
    state: /status
    stands: [paid]
always:
  stock-adds-up:
    sql: select * from products p where stock + (select count(*) from tickets where product = p.id) <> 10
limits: { settleMs: 800, repairMs: 3000 } # the timer runs twice a second
