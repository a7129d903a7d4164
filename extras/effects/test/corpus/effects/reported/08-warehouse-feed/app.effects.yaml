format: composite-finality/effects
version: 3
passEnv: [TWIN]
# The mock has one fixed answer, which the worker reads at its start. So the products are made in the setup.
env: { POLL_MS: "200" }
oneHost: true
services:
  program: { run: node app.js, port: "env:PORT", ready: GET /health, fresh: true }
  database:
    kind: postgres
    env: DATABASE_URL
    setup: >-
      node app.js migrate && psql "{database.url}" -c "insert into products(sku, opening_stock, stock) values ('p1', 10, 10), ('p2', 2, 2)"
    ignore: [adjustments]
  warehouse:
    env: WAREHOUSE_URL
    routes:
      GET /adjustments:
        adjustments:
          - { seq: 1, sku: p1, delta: 5 }
          - { seq: 2, sku: p1, delta: -3 }
          - { seq: 3, sku: p2, delta: -3 }
          - { seq: 4, sku: p1, delta: 1 }
given:
  - { once: true, run: sleep 0.6 }
actions:
  buy:
    call: POST /orders
    body: { id: "{order}", sku: p1, quantity: 7 }
    makes: sale
    atMost: 1
    failed: { status: 409, /error: out_of_stock }
  buy-few:
    call: POST /orders
    body: { id: "few-{order}", sku: p1, quantity: 2 }
    makes: small-sale
    failed: { status: 409, /error: out_of_stock }
books:
  sale: { sql: "select id from orders where id = '{order}'" }
  small-sale: { sql: "select id from orders where id = 'few-{order}'" }
always:
  never-below-zero: { sql: select * from products where stock < 0 }
  every-entry-once:
    sql: select n from generate_series(1, 4) n where (select count(*) from adjustments where seq = n) <> 1
  stock-adds-up:
    sql: >-
      select * from products p where stock <> opening_stock
      + (select coalesce(sum(delta), 0) from adjustments a where a.sku = p.sku and status = 'applied')
      - (select coalesce(sum(quantity), 0) from orders o where o.sku = p.sku)
